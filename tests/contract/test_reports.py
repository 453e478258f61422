"""`GET /reports/{id}` returns a report as a file, and only to the person who requested it."""

import uuid

import httpx
import psycopg
import pytest

from tests.support.serving import bearer

PAGE = b"<!doctype html><title>Walk</title>"


@pytest.fixture
def asked(client: httpx.Client) -> tuple[str, dict[str, str]]:
    """Request a report, and return its id and the requester's headers."""
    report_id, person = str(uuid.uuid4()), bearer(sub=str(uuid.uuid4()))
    body = {"report_id": report_id, "kind": "export"}
    answer = client.post("/rpc/request_report", json=body, headers=person)
    assert answer.json()["state"] == "queued", answer.text
    return report_id, person


def make(database: psycopg.Connection, report_id: str, kind: str = "journey_report") -> None:
    database.execute(
        """update core.reports set kind = %s, state = 'ready', content = %s,
            media_type = 'text/html; charset=utf-8' where report_id = %s""",
        [kind, PAGE, report_id],
    )


def test_a_report_is_a_file_once_it_is_ready(client, database, asked) -> None:
    report_id, person = asked
    early = client.get(f"/reports/{report_id}", headers=person)
    assert (early.status_code, early.json()["code"]) == (409, "SR111")
    make(database, report_id)
    answer = client.get(f"/reports/{report_id}", headers=person)
    assert (answer.status_code, answer.content) == (200, PAGE)
    assert answer.headers["content-type"] == "text/html; charset=utf-8"
    assert answer.headers["content-disposition"].endswith('.html"')
    assert answer.headers["cache-control"] == "no-store"
    assert answer.headers["x-content-type-options"] == "nosniff"
    # The CSP `sandbox` directive stops an HTML report from running with our origin's privileges.
    assert "sandbox" in answer.headers["content-security-policy"].split("; ")
    assert "ratelimit" in answer.headers


def test_other_people_cannot_get_a_report(client, database, asked) -> None:
    report_id, person = asked
    make(database, report_id)
    for headers, status, code in (
        (bearer(sub=str(uuid.uuid4())), 404, "SR100"),
        ({}, 401, "42501"),
        ({"authorization": "Bearer forged"}, 401, "PGRST301"),
    ):
        answer = client.get(f"/reports/{report_id}", headers=headers)
        assert (answer.status_code, answer.json()["code"]) == (status, code)
        assert PAGE not in answer.content
    assert client.get(f"/reports/{uuid.uuid4()}", headers=person).status_code == 404
    assert client.get("/reports/mine", headers=person).json()["code"] == "PGRST125"
    assert client.post(f"/reports/{report_id}", headers=person).status_code == 405


def test_a_removed_report_is_deleted(client, database, asked) -> None:
    report_id, person = asked
    make(database, report_id)
    body = {"report_id": report_id}
    assert client.post("/rpc/remove_report", json=body, headers=person).status_code == 204
    assert client.get(f"/reports/{report_id}", headers=person).json()["code"] == "SR100"
    assert database.execute(
        "select count(*) from core.reports where report_id = %s", [report_id]
    ).fetchone() == (0,)
