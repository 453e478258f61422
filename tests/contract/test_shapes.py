"""PostgREST's filters, media types and preferences that tests/conformance does not cover."""

import httpx
import psycopg
import pytest

from tests.support.answers import INJECTIONS, assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.queries import scalar
from tests.support.serving import bearer
from tests.support.waiting import eventually

ONE = {"accept": "application/vnd.pgrst.object+json"}
ROWS = [{"number": 1, "name": "one"}, {"number": 2, "name": "two"}]


@pytest.mark.parametrize(
    ("query", "rows"),
    [
        *(("name=eq.two", ROWS[1:]), ("name=not.is.null", ROWS), ("name=in.(one,three)", ROWS[:1])),
        *(("name=like(any).{o*,x*}", ROWS[:1]), ("name=wfts(english).two", ROWS[1:])),
        *(("limit=1", ROWS[:1]), ("offset=1", ROWS[1:]), ("order=number.desc", ROWS[::-1])),
        *(("select=name", [{"name": "one"}, {"name": "two"}]), ("select=*&limit=1", ROWS[:1])),
        *(("or=(number.eq.1,name.eq.two)", ROWS), ("not.or=(number.eq.1,number.eq.3)", ROWS[1:])),
        ('and=(name.in.("one","t,wo"),number.lt.2)', ROWS[:1]),
        ("select=", [{}, {}]),
        ("select=label:name,number::text&number=gt.1", [{"label": "two", "number": "2"}]),
        *(("select=*", ROWS), ("select=%2A", ROWS), ("name=isdistinct.one", ROWS[1:])),
    ],
)
def test_rows_and_columns_can_be_selected(
    client: httpx.Client, query: str, rows: list[object]
) -> None:
    for answer in (client.post(f"/rpc/rows?{query}", json={}), client.get(f"/rpc/rows?{query}")):
        assert answer.json() == rows, answer.text


@pytest.mark.parametrize(
    ("query", "code"),
    [
        *(("nosuch=eq.1", "42703"), ("select=nosuch", "42703"), ("order=nosuch", "42703")),
        *(
            ("or=(number.eq.1", "PGRST100"),
            ("or=()", "PGRST100"),
            ("order=name.upwards", "PGRST100"),
        ),
        *(
            ("number=is.something", "PGRST100"),
            ("number=in.1", "PGRST100"),
        ),
        *(("number=like.1", "42883"), ("number=gt.x", "22P02"), ("select=number::nosuch", "42704")),
        *(("select=name,other(*)", "PGRST200"), ("select=number.sum()", "PGRST123")),
        *(("other.limit=1", "PGRST108"), (f"or={'(or' * 90}", "PGRST100")),
        (f"or=({'and(' * 90}number.eq.1{')' * 90})", "PGRST100"),
    ],
)
def test_invalid_filters_are_refused(client: httpx.Client, query: str, code: str) -> None:
    answer = client.get(f"/rpc/rows?{query}")
    assert_error(answer, 404 if code == "42883" else 400, code)


def test_a_column_filter_on_a_scalar_result_is_refused(client: httpx.Client) -> None:
    assert_error(client.get("/rpc/echo?words=x&number=eq.1"), 400, "42703")
    assert client.get("/rpc/echo?words=x&limit=1").json() == "x"


def test_many_filters_work_up_to_the_url_limit(client: httpx.Client) -> None:
    many = client.get(f"/rpc/rows?{'number=gt.0&' * 600}")
    assert many.json() == ROWS
    assert_error(client.get(f"/rpc/rows?{'number=gt.0&' * 5_000}"), 414, "SR037")


@pytest.mark.parametrize("text", [*INJECTIONS, "a,b", '"', "\\", "it's", "(", "x)--", "\0"])
def test_filter_values_cannot_inject_sql(client: httpx.Client, text: str) -> None:
    quoted = '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'
    for query in (
        {"name": f"neq.{text}"},
        {"name": f"not.in.({quoted})"},
        {"or": f"(name.neq.{quoted},number.eq.5)"},
    ):
        assert client.get("/rpc/rows", params=query).json() == ROWS
    as_column = client.get("/rpc/rows", params={"select": f"{quoted}:name"})
    assert as_column.status_code in (200, 400)
    as_name = client.get("/rpc/rows", params={"order": quoted})
    assert as_name.status_code == 400


def test_an_argument_may_have_the_name_of_a_filter(client: httpx.Client) -> None:
    person = bearer(sub="00000000-0000-4000-8000-000000000013")
    assert client.get("/rpc/my_journeys?limit=1", headers=person).json() == []
    assert client.get("/rpc/echo?words=eq.1").json() == "eq.1"


def test_arguments_in_the_query_of_a_post_are_refused(client: httpx.Client) -> None:
    answer = client.post("/rpc/echo?times=2", json={"words": "x"})
    assert assert_error(answer, 400, "SR102")["details"] == "times"
    assert client.post("/rpc/echo?_=1734", json={"words": "x"}).json() == "x"
    # These use other APIs' syntax for filtering, paging and sorting, and must be refused.
    for query in ("name=two", "page=2", "sort=name", "state=="):
        answer = client.post(f"/rpc/rows?{query}", json={})
        assert assert_error(answer, 400, "SR102")["details"] == query.partition("=")[0]


@pytest.mark.parametrize(
    ("accept", "kind"),
    [
        *(
            ("*/*", "json"),
            ("application/json", "json"),
            ("application/json;charset=UTF-8", "json"),
        ),
        *(("text/html,application/xml;q=0.9,*/*;q=0.8", "json"), ("text/csv;q=0.5, */*", "json")),
        *(("application/vnd.pgrst.array+json", "json"), ("text/csv", "csv")),
        *(("text/html", ""), ("application/octet-stream", ""), ("application/json;q=0", "")),
        ("application/vnd.pgrst.plan+text; options=analyze", ""),
    ],
)
def test_accept_selects_the_media_type(client: httpx.Client, accept: str, kind: str) -> None:
    for answer in (
        client.post("/rpc/rows", json={}, headers={"accept": accept}),
        client.get("/rpc/rows", headers={"accept": accept}),
    ):
        if kind == "json":
            assert answer.json() == ROWS
        elif kind == "csv":
            assert answer.text == "number,name\n1,one\n2,two"
            assert answer.headers["content-type"] == "text/csv; charset=utf-8"
        else:
            assert accept in str(assert_error(answer, 406, "PGRST107")["message"])


def test_nulls_stripped_omits_null_fields(client: httpx.Client) -> None:
    query = "/rpc/rows?select=name,nothing:name->x&limit=1"
    whole = client.get(query)
    assert whole.json() == [{"name": "one", "nothing": None}]
    stripped = {"accept": "application/vnd.pgrst.array+json;nulls=stripped"}
    assert client.get(query, headers=stripped).json() == [{"name": "one"}]


def listed(database: psycopg.Connection) -> int:
    return scalar(database, "select count(*) from api.orders where item = 'list'")


@pytest.mark.parametrize(
    ("prefer", "code"),
    [
        ("handling=strict,max-affected=1", "PGRST128"),
        ("handling=strict, return=minimal, later", "PGRST122"),
        ("timezone=Mars/Base", "22023"),
        *(("tx=commit", ""), ("count=exact", ""), ("return=minimal, missing=default", "")),
        *(("handling=lenient, max-affected=1", ""), ("handling=strict, return=minimal", "")),
    ],
)
def test_a_prefer_header_that_cannot_be_honoured_prevents_the_write(
    client: httpx.Client, database: psycopg.Connection, prefer: str, code: str
) -> None:
    before = listed(database)
    headers = {"prefer": prefer, **bearer()}
    answer = client.post("/rpc/write_list", json={"entries": [1, 2]}, headers=headers)
    if code:
        assert_error(answer, 400, code)
    else:
        assert answer.json() == [1, 2]
    assert listed(database) == before + (not code)


def test_a_dry_run_answers_and_writes_nothing(
    client: httpx.Client, database: psycopg.Connection
) -> None:
    before = listed(database)
    headers = {"prefer": "tx=rollback", **bearer()}
    answer = client.post("/rpc/write_list", json={"entries": [1, 2]}, headers=headers)
    assert (answer.json(), answer.headers["preference-applied"]) == ([1, 2], "tx=rollback")
    assert listed(database) == before


@pytest.mark.parametrize(
    ("name", "rows"), [("rows", 2), ("numbers", 2), ("no_rows", 0), ("my_contacts", 0)]
)
def test_requesting_a_single_object_fails_for_zero_or_several_rows(
    client: httpx.Client, name: str, rows: int
) -> None:
    headers = {**ONE, **bearer(sub="00000000-0000-4000-8000-000000000013")}
    for answer in (
        client.post(f"/rpc/{name}", json={}, headers=headers),
        client.get(f"/rpc/{name}", headers=headers),
    ):
        # postgrest-js looks for "0 rows" in the error's details to decide whether to return null.
        details = assert_error(answer, 406, "PGRST116")["details"]
        assert details == f"The result contains {rows} rows"


def test_one_object_can_be_requested(client: httpx.Client) -> None:
    answer = client.post("/rpc/pair", json={}, headers=ONE)
    assert answer.json() == ROWS[0]
    assert answer.headers["content-type"] == "application/vnd.pgrst.object+json; charset=utf-8"
    assert client.get("/rpc/rows?number=eq.2", headers=ONE).json() == ROWS[1]
    assert client.post("/rpc/nothing", json={}, headers=ONE).json() is None
    headers = {**ONE, **bearer()}
    found = client.post("/rpc/write_list", json={"entries": [{"a": 1}]}, headers=headers)
    assert found.json() == {"a": 1}


def test_a_write_is_rolled_back_if_its_result_does_not_fit_the_accept_header(
    client: httpx.Client, database: psycopg.Connection
) -> None:
    before = listed(database)
    answer = client.post("/rpc/write_list", json={"entries": [1, 2]}, headers={**ONE, **bearer()})
    assert_error(answer, 406, "PGRST116")
    assert listed(database) == before


def test_views_can_be_read_but_not_written(
    client: httpx.Client, database: psycopg.Connection, primary: Primary, standby: Primary
) -> None:
    database.execute("create view api.signs as select * from api.rows()")
    try:
        database.execute("grant select on api.signs to web_anon")
        wait_for_replay(primary, standby)
        database.execute("notify saferoute_catalogue")
        eventually(lambda: client.get("/signs?number=eq.2").status_code == 200)
        assert client.get("/signs?number=eq.2").json() == ROWS[1:]
        for method in ("POST", "PATCH", "DELETE"):
            refused = client.request(method, "/signs", json={"number": 3})
            assert_error(refused, 405, "PGRST117")
            assert refused.headers["allow"] == client.options("/signs").headers["allow"]
        described = client.get("/").json()["paths"]["/signs"]
        assert described.keys() == {"get"}
        assert {"number", "name", "select"} <= {
            one["name"] for one in described["get"]["parameters"] if "name" in one
        }
        assert_error(client.get("/signs", headers=bearer()), 403, "42501")
    finally:
        database.execute("drop view api.signs")
        database.execute("notify saferoute_catalogue")
