"""Tests the OSRM-compatible endpoint `/route/v1`, directly and with two OSRM clients: Leaflet
Routing Machine and Ferrostar.
"""

import json
import subprocess
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote

import httpx
import pytest
from playwright.async_api import Page, expect

from tests.support.node import node_modules
from tests.support.served_town import Town

FERROSTAR = Path(__file__).parents[1] / "javascript" / "ferrostar.mjs"
NIGHT = "2026-06-05T23:30:00+09:00"
# The town's crimes lie between these two points.
WEST_END, EAST_END = "-77.0338,38.903", "-77.0272,38.904"
ACROSS = f"{WEST_END};{EAST_END}"
LEAFLET = """([serviceUrl, depart_at, language]) => {
    const map = L.map("map");
    window.control = L.Routing.control({
        router: L.Routing.osrmv1({
            serviceUrl, profile: "safest",
            requestParameters: {depart_at, ...language && {language}},
            stepToText: language && (step => step.maneuver.instruction),
        }),
        waypoints: [L.latLng(38.903, -77.0338), L.latLng(38.904, -77.0272)],
        createMarker: () => null,
        fitSelectedRoutes: true,
    }).addTo(map);
}"""


def get(town: Town, address: str) -> httpx.Response:
    return httpx.get(f"{town.api.url}/route/{address}")


def route(town: Town, profile: str, positions: str = ACROSS, query: str = "") -> dict:
    answer = get(town, f"v1/{profile}/{positions}?depart_at={NIGHT}&{query}")
    assert answer.status_code == 200, answer.text
    return answer.json()


def test_each_profile_returns_the_matching_walk_of_safe_routes(town: Town) -> None:
    trip = f"-77.0338,38.902;{EAST_END}"  # From this start, each profile takes another route.
    ends = {"from_lon": -77.0338, "from_lat": 38.902, "to_lon": -77.0272, "to_lat": 38.904}
    walks = httpx.get(
        town.api.rpc("safe_routes"), params=ends | {"depart_at": NIGHT, "guidance": "true"}
    ).json()["features"]
    for profile, label in (("shortest",) * 2, ("foot", "balanced"), ("safest",) * 2):
        [walk] = [w["properties"] for w in walks if label in w["properties"]["label"]]
        [found] = route(town, profile, trip)["routes"]
        assert (found["distance"], found["risk"]) == (walk["length_m"], walk["risk"])
        assert found["distance"] == walk["guidance"]["distance"]
    routes = route(town, "safest", trip, "alternatives=true")["routes"]
    assert [found["label"] for found in routes] == ["safest", "balanced", "shortest"]


def test_omitted_options_have_osrms_defaults(town: Town) -> None:
    answer = route(town, "shortest", f"{WEST_END};-77.0272,38.903.json")
    [found] = answer["routes"]
    assert answer["code"] == "Ok"
    assert [point["name"] for point in answer["waypoints"]] == ["4th Street"] * 2
    # By default, the geometry is simplified to the two ends of this straight route.
    assert found["geometry"] == "wfmlFftduM?gh@"
    assert found["legs"][0]["steps"] == []
    assert "annotation" not in found["legs"][0]


def test_polylines_options_and_waypoints_are_accepted(town: Town) -> None:
    plain = route(town, "shortest")
    assert route(town, "shortest", quote("polyline(wfmlFftduMgEgh@)")) == plain
    ignored = "hints=;&bearings=90,45;&continue_straight=true&radiuses=5;unlimited"
    assert route(town, "shortest", query=ignored) == plain
    assert "waypoints" not in route(town, "shortest", query="skip_waypoints=true")
    [avoiding] = route(town, "shortest", query="avoid=4th Street;5th Street")["routes"]
    assert "6th Street" in avoiding["legs"][0]["summary"]
    [limited] = route(town, "safest", query="max_detour=0")["routes"]
    assert limited["distance"] == plain["routes"][0]["distance"]
    via = route(town, "foot", f"{WEST_END};-77.031,38.9055;{EAST_END}")
    assert (len(via["waypoints"]), len(via["routes"][0]["legs"])) == (3, 2)


@pytest.mark.parametrize(
    ("address", "code", "words"),
    [
        ("v1/foot", "InvalidUrl", "{profile}"),
        (f"v2/foot/{ACROSS}", "InvalidVersion", "v1"),
        (f"v1/driving/{ACROSS}", "InvalidValue", "safest, balanced, shortest"),
        ("v1/foot/", "InvalidQuery", "lon,lat"),
        ("v1/foot/nan,1;2,3", "InvalidQuery", "lon,lat"),
        ("v1/foot/polyline(wfmlF)", "InvalidQuery", "polyline"),
        (f"v1/foot/{WEST_END}", "InvalidOptions", "two positions"),
        (f"v1/foot/{';'.join([WEST_END] * 11)}", "TooBig", "at most 10"),
        (f"v1/foot/{WEST_END};-76,38.9", "TooBig", "30 km"),
        (f"v1/foot/{WEST_END};-77,91", "InvalidValue", "out of range"),
        ("v1/foot/38.903,-77.0338;38.903,-77.0272", "NoSegment", "swapped"),
        (f"v1/foot/{WEST_END};-77.1,38.9", "NoSegment", "300 m"),
        (f"v1/foot/{WEST_END};-77.0275,38.9033?radiuses=;10", "NoSegment", "position 1"),
        (f"v1/foot/{ACROSS}?radiuses=5", "InvalidOptions", "as many"),
        (f"v1/foot/{ACROSS}?radiuses=5;far", "InvalidQuery", "radiuses"),
        (f"v1/foot/{ACROSS}?colour=red", "InvalidQuery", "colour"),
        (f"v1/foot/{ACROSS}?guided=safest&alternatives=true", "InvalidQuery", "guided"),
        (f"v1/foot/{ACROSS}?exclude=ferry", "InvalidQuery", "exclude"),
        (f"v1/foot/{ACROSS}?steps=yes", "InvalidQuery", "true or false"),
        (f"v1/foot/{ACROSS}?steps=%00", "InvalidQuery", "NUL"),
        (f"v1/foot/{ACROSS}?steps=true&steps=false", "InvalidQuery", "more than once"),
        (f"v1/foot/{ACROSS}?language={'x' * 2000}", "InvalidQuery", "language tag"),
        (f"v1/foot/{ACROSS}?depart_at=2026-06-05T23:30", "InvalidOptions", "zone"),
        (f"v1/foot/{ACROSS}?max_detour=far", "InvalidOptions", "far"),
        (f"v1/foot/{ACROSS}?avoid=Nowhere", "InvalidOptions", "no street of this name"),
    ],
    ids=lambda value: value[-30:],
)
def test_bad_requests_get_osrms_errors(town: Town, address: str, code: str, words: str) -> None:
    answer = get(town, address)
    assert (answer.status_code, answer.json()["code"]) == (400, code), answer.text
    assert words in answer.json()["message"]


def test_positions_stay_out_of_the_log(town: Town) -> None:
    route(town, "foot")
    get(town, f"v1/driving/{ACROSS}")
    assert "77.0338" not in town.api.log.read_text()


def test_ferrostar_guides_a_walker_to_the_destination(town: Town) -> None:
    query = "steps=true&geometries=polyline6&overview=full&annotations=true"
    url = f"{town.api.url}/route/v1/safest/{ACROSS}?{query}&depart_at={quote(NIGHT)}"
    done = subprocess.run(
        ["node", FERROSTAR, node_modules(), url], capture_output=True, text=True, timeout=60
    )
    assert done.returncode == 0, done.stderr
    walked = json.loads(done.stdout)
    [leg] = httpx.get(url).json()["routes"][0]["legs"]
    said = [voice["announcement"] for step in leg["steps"] for voice in step["voiceInstructions"]]
    assert (walked["arrived"], walked["deviations"]) == (True, 0)
    assert walked["spoken"] == said
    assert said[-1] == "You have arrived at your destination."
    assert walked["banners"][0] == leg["steps"][1]["name"]
    assert set(walked["risks"]) == set(leg["annotation"]["risk"])


async def show_in_leaflet(town: Town, page: Page, language: str | None = None) -> None:
    """Open a page on the API's origin that loads Leaflet Routing Machine without map tiles."""
    address = f"{town.api.url}/leaflet"
    html = '<meta charset="utf-8"><div id="map" style="height: 600px"></div>'
    await page.route(address, lambda asked: asked.fulfill(content_type="text/html", body=html))
    await page.goto(address)
    for package in ("leaflet", "leaflet-routing-machine"):
        await page.add_script_tag(path=node_modules() / package / "dist" / f"{package}.js")
    await page.evaluate(LEAFLET, [f"{town.api.url}/route/v1", NIGHT, language])


async def test_leaflet_routing_machine_shows_the_walks(town: Town, page: Page) -> None:
    await show_in_leaflet(town, page)
    routes = route(town, "safest", query="alternatives=true&steps=true")["routes"]
    steps = routes[0]["legs"][0]["steps"]
    await expect(page.locator(".leaflet-routing-alt")).to_have_count(len(routes))
    rows = page.locator(".leaflet-routing-alt").first.locator("td:nth-child(2)")
    # Leaflet builds its own instructions from type, modifier, bearing and name. They must match
    # ours.
    await expect(rows).to_have_text([step["maneuver"]["instruction"] for step in steps])
    await expect(page.locator(".leaflet-overlay-pane path").first).to_be_attached()


@pytest.fixture
def markup(town: Town) -> Iterator[str]:
    """Prefix every street name with an HTML tag during the test, and yield the tag."""
    tag = "<img src=x>"
    town.database.execute("update core.road_edges set name = %s || name", [tag])
    yield tag
    town.database.execute("update core.road_edges set name = replace(name, %s, '')", [tag])


async def test_leaflet_shows_our_translated_instructions_and_escapes_street_names(
    town: Town, page: Page, markup: str
) -> None:
    await show_in_leaflet(town, page, "hi")
    first = page.locator(".leaflet-routing-alt td:nth-child(2)").first
    await expect(first).to_have_text(f"{markup}4th Street पर पश्चिम की ओर चलें")
    assert await page.locator(".leaflet-routing-container img").count() == 0
