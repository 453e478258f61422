"""The document behind `/docs`: whose endpoints it lists, and that its examples work."""

import re
from typing import Any
from uuid import uuid4

import httpx
from jsonschema import Draft202012Validator

from api.openapi.__main__ import ENDPOINTS
from tests.support.serving import Api, bearer, consistent_client

WITHOUT_TOKEN = """
    safe_routes safest_departure route_safety reachable_safely risk_at crimes_near help_nearby
    place_at search_places search_streets local_facts cities sign_up_policy
"""
AN_EVENING = """
    save_place add_contact update_contact reorder_contacts add_tracker add_device remove_endpoint
    analyze_route route_analysis start_journey record_points watch_journey add_geofence
    extend_watch replace_route set_walk_note check_in share_journey raise_sos record_alert_points
    alert_status resolve_alert end_journey journey_track report_incident request_report
"""


def document(api: Api, headers: dict[str, str] | None = None) -> Any:
    return httpx.get(f"{api.url}/docs/openapi.json", headers=headers).raise_for_status().json()


def body(operation: Any) -> Any:
    return operation.get("requestBody", {}).get("content", {}).get("application/json", {})


def test_a_visitor_sees_the_endpoints_for_apps_and_no_others(city_api: Api) -> None:
    def callable_with(headers: dict[str, str]) -> set[str]:
        return set(httpx.get(city_api.url, headers=headers).json()["paths"])

    paths = document(city_api)["paths"]
    assert set(paths) == callable_with({}) | callable_with(bearer(sub=str(uuid4())))
    assert {} not in paths["/rpc/raise_sos"]["post"]["security"]
    assert "security" not in paths["/rpc/safe_routes"]["post"]


def test_every_required_argument_has_a_valid_example(city_api: Api) -> None:
    found, wrong = document(city_api), []
    for path, operations in found["paths"].items():
        for operation in operations.values():
            inputs = [one for one in operation.get("parameters", ()) if one.get("required")]
            if operation.get("requestBody", {}).get("required"):
                inputs.append(body(operation))
            for one in inputs:
                schema = Draft202012Validator(one["schema"] | {"components": found["components"]})
                wrong += [(path, error.message) for error in schema.iter_errors(one.get("example"))]
    assert wrong == [], "Correct web/api-page/examples.toml."


def test_the_examples_work_in_the_demo_city_for_each_reader(city_api: Api) -> None:
    readers = [({}, WITHOUT_TOKEN), *((bearer(sub=str(uuid4())), AN_EVENING) for _ in range(2))]
    failures = {}
    with consistent_client(city_api) as client:
        for headers, names in readers:
            paths = document(city_api)["paths"]
            for name in names.split():
                example = body(paths[f"/rpc/{name}"]["post"]).get("example", {})
                response = client.post(city_api.rpc(name), json=example, headers=headers)
                if not response.is_success or response.text == "[]":
                    failures[name] = response.text
    assert failures == {}


def test_the_examples_in_paths_work(city_api: Api) -> None:
    paths = document(city_api)["paths"]
    for path in ("/route/v1/{profile}/{coordinates}", "/tiles/{layer}/{z}/{x}/{y}.mvt"):
        values = {one.get("name"): one.get("example") for one in paths[path]["get"]["parameters"]}
        query = {
            one["name"]: one["schema"]["examples"][0]
            for one in paths[path]["get"]["parameters"]
            if one.get("in") == "query" and "examples" in one["schema"]
        }
        assert httpx.get(city_api.url + path.format_map(values), params=query).status_code == 200


def test_the_manual_has_the_subjects_and_the_order_of_the_page(city_api: Api) -> None:
    found, manual = document(city_api), ENDPOINTS.read_text()
    subjects = [tag["name"] for tag in found["tags"]]
    sections = dict(re.findall(r"^## (.*)\n((?:(?!## ).*\n)*)", manual, re.M))
    assert [heading for heading in sections if heading in subjects] == subjects
    for subject in subjects:
        shown = [
            operation["summary"]
            for operations in found["paths"].values()
            for operation in operations.values()
            if operation["tags"] == [subject]
        ]
        listed = re.findall(r"^\|`(?:[A-Z]+ )?([^(`]+).*`\|\w", sections[subject], re.M)
        assert [name for name in listed if name in shown] == shown
    assert sections["The ten calls of an app"].count("\n|`") == 10


def test_a_place_without_a_map_leads_to_the_list_of_cities(city_api: Api) -> None:
    at_sea = {"from_lon": -30, "from_lat": 40, "to_lon": -30.01, "to_lat": 40.01}
    error = httpx.post(city_api.rpc("safe_routes"), json=at_sea).json()
    assert (error["code"], "cities" in error["hint"]) == ("SR014", True)


def test_the_introduction_has_no_broken_link(city_api: Api) -> None:
    links = re.findall(r"\]\((.+?)\)", document(city_api)["info"]["description"])
    assert {httpx.get(city_api.url + link).status_code for link in links} == {200}
