"""The OpenAPI document at `/` is valid, depends on the role, and supports ETags."""

import asyncpg
import httpx
import psycopg
import pytest
from openapi_spec_validator import validate

from api.openapi import reference
from api.openapi.__main__ import ENDPOINTS, FILE, text
from api.schemas.functions import QUERY
from tests.support.answers import WALKER, assert_error
from tests.support.serving import bearer

PERSON = bearer(sub=WALKER)


@pytest.mark.parametrize("headers", [{}, PERSON])
def test_the_document_is_valid(client: httpx.Client, headers: dict[str, str]) -> None:
    answer = client.get("/", headers=headers)
    assert answer.headers["content-type"] == "application/openapi+json; charset=utf-8"
    validate(answer.json())


def test_the_document_lists_only_functions_that_the_caller_may_call(client: httpx.Client) -> None:
    anyone, person = (client.get("/", headers=headers).json()["paths"] for headers in ({}, PERSON))
    assert "/rpc/safe_routes" in anyone.keys() & person.keys()
    assert "/rpc/my_journeys" in person.keys() - anyone.keys()
    assert "/rpc/nobody" not in person


def test_the_document_says_what_functions_return(client: httpx.Client) -> None:
    paths = client.get("/").json()["paths"]
    rows = paths["/rpc/rows"]["get"]["responses"]["200"]["content"]["application/json"]["schema"]
    assert rows["items"]["properties"]["name"] == {"type": ["string", "null"]}
    assert {"name": "limit", "in": "query", "schema": {"type": "integer", "minimum": 0}} in (
        paths["/rpc/rows"]["get"]["parameters"]
    )
    assert paths["/rpc/do_nothing"]["post"]["responses"].keys() == {"204", "default"}
    assert "get" not in paths["/rpc/do_nothing"]
    given = paths["/rpc/echo"]["post"]["requestBody"]["content"]["application/json"]["schema"]
    assert given["required"] == ["words"]
    assert given["properties"]["times"]["default"] == 1


def test_a_matching_etag_gets_304(client: httpx.Client) -> None:
    tag = client.get("/").headers["etag"]
    again = client.get("/", headers={"if-none-match": tag})
    assert (again.status_code, again.content, again.headers["etag"]) == (304, b"", tag)
    assert client.get("/", headers={"if-none-match": tag, **PERSON}).status_code == 200


def test_other_types_and_methods_are_refused(client: httpx.Client) -> None:
    assert_error(client.get("/", headers={"accept": "text/csv"}), 406, "PGRST107")
    assert_error(client.post("/"), 405, "PGRST117")


def test_a_cacheable_response_has_an_etag(client: httpx.Client) -> None:
    arguments = {"headers": '[{"Cache-Control": "private, max-age=60"}]'}
    tag = client.get("/rpc/answer_with", params=arguments).headers["etag"]
    again = client.get("/rpc/answer_with", params=arguments, headers={"if-none-match": f"W/{tag}"})
    assert (again.status_code, again.content) == (304, b"")
    assert again.headers["cache-control"] == "private, max-age=60"
    assert "etag" not in client.get("/rpc/rows").headers


def test_the_committed_openapi_file_is_up_to_date(db: psycopg.Connection) -> None:
    row = db.execute(QUERY.replace("$1", "'api'").replace("$2", "'authenticated'")).fetchone()
    assert row is not None
    assert FILE.read_text() == text(row[0], "authenticated"), "run `make generate`"


async def test_the_list_of_endpoints_is_up_to_date(db: psycopg.Connection) -> None:
    info = db.info
    connection = await asyncpg.connect(
        host=info.host, port=info.port, user=info.user, password=info.password, database=info.dbname
    )
    try:
        page = await reference.page(connection)
    finally:
        await connection.close()
    assert ENDPOINTS.read_text() == page, "run `make generate`"
    functions = db.execute("select proname from pg_proc where pronamespace = 'api'::regnamespace")
    assert [name for (name,) in functions if f"|`{name}(" not in page] == []
