"""Tests that the readers of portals deliver every row once, or fail with one clear line."""

import csv
import re
import tracemalloc
from dataclasses import replace
from datetime import date
from itertools import count

import pytest

from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.feeds import arcgis, catalogue, copies, months, police_uk, portals, sources, web
from tests.support.command import saferoute_here
from tests.support.portals import ADDRESSES, Answer, as_json, serving

ROWS = [{"id": str(n), "what": f'Theft, "{n}"\né' if n % 7 else ""} for n in range(120)]
PAGED = ("arcgis", "socrata", "ckan", "carto")


@pytest.fixture(scope="module")
def server():
    with serving() as running:
        yield running


@pytest.fixture
def portal(server, monkeypatch, tmp_path):
    monkeypatch.setattr(web, "FIRST_PAUSE_S", 0)
    monkeypatch.setattr(police_uk, "PAUSE_S", 0)
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    server.reset(ROWS)
    return server


@pytest.fixture(scope="module")
def client():
    with web.connect() as connected:
        yield connected


@pytest.fixture
def read(portal, client, tmp_path):
    def rows(path, where=None):
        url = portal.url + path
        offer = sources.probe(client, url, where, (0, 50, 1, 51))
        files, _ = sources.fetch(client, url, offer, tmp_path)
        with files[0].open(newline="", encoding="utf-8") as file:
            return list(csv.DictReader(file))

    return rows


@pytest.mark.parametrize("kind", ADDRESSES)
def test_all_rows_arrive_despite_throttling_and_broken_connections(portal, read, kind):
    turns = count()

    def trap(_, answer):
        throttled = Answer(b"", 429, {"Retry-After": "0"})
        return (throttled, replace(answer, is_cut=True), answer)[next(turns) % 3]

    portal.trap = trap
    assert sorted(read(ADDRESSES[kind]), key=lambda row: int(row["id"])) == ROWS
    assert all(headers["User-Agent"].startswith("SafeRoute/") for _, headers in portal.requests)


@pytest.mark.parametrize("kind", PAGED)
def test_no_row_is_skipped_if_others_change_between_pages(portal, read, kind):
    def trap(_, answer):
        if b"Theft" in answer.body and len(answer.body) > 500 and portal.rows[0]["id"] == "0":
            portal.rows = [*portal.rows[1:], {"id": "120", "what": "New", "_key": 121}]

    portal.trap = trap
    assert [row["id"] for row in read(ADDRESSES[kind])] == [str(n) for n in range(1, 121)]


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_download_resumes_only_if_the_file_is_the_same(portal, read, is_replaced):
    def trap(_, answer):
        if len(portal.requests) != 2:
            return None
        portal.rows = portal.rows[is_replaced:]
        return replace(answer, is_cut=True)

    portal.trap = trap
    assert read(ADDRESSES["file"]) == ROWS[is_replaced:]
    assert "Range" in portal.requests[-1][1]


@pytest.mark.parametrize("kind", ["arcgis", "socrata", "carto", "opendatasoft"])
@pytest.mark.parametrize("mishap", [None, "damaged copy", "refused dates"])
def test_unchanged_months_come_from_the_copy(portal, client, tmp_path, monkeypatch, kind, mishap):
    monkeypatch.setattr(months, "FEW_ROWS", 0)
    year = date.today().year
    times = [f"{year - 1}-03-01 00:00:00", f"{year - 9}-03-05 10:00:00", ""] * 40
    portal.reset([{"id": str(n), "at": at} for n, at in enumerate(times)], ["at"])
    url = portal.url + ADDRESSES[kind]

    def download(last_digest):
        portal.sent = 0
        offer = sources.probe(client, url, None, ())
        copy = copies.Copy(last_digest, tmp_path, offer.tables)
        offer.tables = copy.tables()
        [file], _ = sources.fetch(client, url, offer, tmp_path)
        copy.keep("good", "")
        return sorted(file.read_text().splitlines())

    whole = download(None)
    assert len(whole) == 121
    if mishap == "damaged copy":
        for part in tmp_path.glob("*/months-good/*"):
            part.write_bytes(part.read_bytes()[:-9])
    elif mishap == "refused dates":
        portal.trap = lambda path, _: Answer(b"", 400) if "%27" in path else None
    assert download("good") == whole
    assert portal.sent >= 120 if mishap else portal.sent <= 1


def test_a_year_that_is_not_published_yet_is_left_out(portal, read):
    portal.files[f"/{date.today().year - 1}.csv"] = b"id,what\n1,Theft\n"
    assert read("/{year}.csv") == [{"id": "1", "what": "Theft"}]


@pytest.mark.parametrize("kind", ["arcgis", "socrata", "carto", "opendatasoft"])
def test_a_condition_reaches_the_portal(portal, read, kind):
    read(ADDRESSES[kind], "y{first_year}")
    assert f"y{date.today().year - 2}" in portal.requests[-1][0]


def test_an_area_with_too_many_crimes_is_split(portal, read):
    rows = [
        {
            "Crime ID": str(n),
            "Month": "2026-03",
            "Reported by": "",
            "Longitude": str(n % 11 / 10),
            "Latitude": str(50 + n // 11 / 10),
            "Crime type": "Robbery",
        }
        for n in range(121)
    ]
    portal.reset(rows)
    assert sorted(read("/api/crimes-street"), key=lambda row: int(row["Crime ID"])) == rows


@pytest.mark.parametrize(
    ("kind", "answer", "message"),
    [
        *((kind, Answer(b"<html>Sorry</html>"), "sent a web page") for kind in PAGED),
        ("arcgis", as_json({"error": {"code": 499, "message": "Token Required"}}), "not public"),
        ("ckan", as_json({"success": False, "error": "Not found"}), "Not found"),
        ("carto", as_json({}), "a response in an unexpected format"),
        ("socrata", Answer(b"", 429), "429 Too Many Requests: try again later"),
        ("file", Answer(b"", 302, {"Location": "/again"}), "redirects without end"),
        ("file", Answer(b"", 200, {"Content-Length": str(10**18)}), "free some space"),
    ],
)
def test_a_bad_answer_gives_one_line(portal, read, kind, answer, message):
    portal.trap = lambda *_: answer
    with pytest.raises(web.FeedError, match=message):
        read(ADDRESSES[kind])


@pytest.mark.servers
@pytest.mark.parametrize("kind", PAGED)
def test_memory_is_flat_at_ten_times_the_rows(portal, client, tmp_path, kind):
    peaks = []
    for rows in (3000, 30_000):
        portal.reset([{"id": str(n), "what": "x" * 500} for n in range(rows)], page=1000)
        url = portal.url + ADDRESSES[kind]
        tracemalloc.start()
        sources.fetch(client, url, sources.probe(client, url, None, ()), tmp_path)
        peaks.append(tracemalloc.get_traced_memory()[1])
        tracemalloc.stop()
    assert peaks[1] < 2 * peaks[0]


def test_fewer_rows_than_the_portal_counts_are_refused(portal, read):
    portal.trap = lambda path, _: as_json({"count": 500}) if "CountOnly" in path else None
    with pytest.raises(web.FeedError, match="sent 120 rows, which is not the number"):
        read(ADDRESSES["arcgis"])


@pytest.mark.parametrize(
    ("url", "reader"),
    [
        ("https://a.example/x/rest/services/B/MapServer/3/query?where=1%3D1", arcgis.read),
        ("https://a.example/api/views/abcd-1234/rows.csv?accessType=DOWNLOAD", portals.socrata),
        ("https://a.example/d/abcd-1234", portals.socrata),
        ("https://a.example/en/dataset/crime/resource/b973d8cb-eeb2", portals.ckan),
        ("https://a.example/dataset/crime/resource/b973d8cb-eeb2/download/crime.csv", None),
        ("https://a.example/files/crime/2024-2025.csv", None),
        ("https://a.example/files/crime/city-data.csv", None),
        ("https://data.police.uk/data/", police_uk.read),
        ("https://data.police.uk/data/archive/latest.zip", None),
    ],
)
def test_a_pasted_address_is_recognised(url, reader):
    assert (sources.recognise(url) or [None])[0] is reader


def test_the_catalogue_is_well_formed():
    entries = catalogue.entries()
    assert len(entries) >= 25
    for entry in entries:
        assert wanted(FormatName.AUTO, entry.columns, entry.source)
        assert sources.recognise(entry.url) or entry.url.endswith(".csv")
        assert re.search(r"20\d\d", entry.facts)
    assert catalogue.find("montreal", (-74, 45, -73, 46)).city == "Montréal"
    assert catalogue.find("London", (-81.4, 42.8, -81.1, 43.1)) is None


def test_check_names_the_entries_whose_columns_are_gone(portal, monkeypatch):
    columns = "time=id,lon=id,lat=id,category="
    good = catalogue.Entry(
        "A", [0, 0], portal.url + ADDRESSES["ckan"], "a", "A", "", columns + "what"
    )
    bad = replace(good, city="B", columns=columns + "offence")
    monkeypatch.setattr(catalogue, "entries", lambda: [good, bad])
    done = saferoute_here("feeds", "check")
    assert done.returncode == 1
    assert done.stdout.startswith("ok      A: 120 rows")
    assert "FAILED  B: has no column offence" in done.stdout
