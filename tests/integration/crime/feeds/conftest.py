"""Stand-ins for the providers of maps and crimes, and a command that uses them."""

import pytest

from ops.loading.feeds import catalogue, web
from tests.integration.crime.feeds.town import ROWS, TOWN
from tests.support.command import owners_environment, saferoute_here
from tests.support.portals import ADDRESSES, place, serving
from tests.support.small_map import FOOTWAY, GRID, write_map


@pytest.fixture(scope="module")
def server():
    with serving() as running:
        yield running


@pytest.fixture
def portal(server, monkeypatch, tmp_path):
    """Serve Town, a map that also has a street 10 km away, and the catalogue's feed for Town."""
    server.reset(ROWS, ["occurred"], "Europe/Paris")
    ways = [*GRID, ([1300, 1301], FOOTWAY)]
    region = write_map(tmp_path / "region.osm.pbf", ways).read_bytes()
    server.extracts = {
        "country": ((0, 40, 10, 50), b""),
        "region": ((7, 43, 8, 44), region),
        "quarter": ((7.4, 43.7, 7.403, 43.703), b""),
    }
    server.places = [
        place("Town", "Coast", TOWN, 0.8),
        place("Town", "Hills", (3, 45, 3.1, 45.1), 0.3),
        place("Twin", "East", TOWN),
        place("Twin", "West", (3, 45, 3.1, 45.1)),
    ]
    url = server.url + ADDRESSES["socrata"]
    entry = catalogue.Entry("Town", [7.403, 43.703], url, "town.example", "Town & Police", "2026")
    monkeypatch.setattr(catalogue, "entries", lambda: [entry])
    monkeypatch.setattr(web, "FIRST_PAUSE_S", 0)
    return server


@pytest.fixture
def run(db, portal, tmp_path):
    environment = owners_environment(db) | {
        "SAFEROUTE_GEOCODER_URL": portal.url,
        "SAFEROUTE_MAP_INDEX_URL": f"{portal.url}/index-v1.json",
        "TMPDIR": str(tmp_path),
    }
    db.autocommit = True

    def command(*words, code=0):
        done = saferoute_here(*words, **environment)
        assert done.returncode == code, done.stderr
        assert code == 0 or done.stderr.count("\n") == 1
        return done.stdout + done.stderr

    return command
