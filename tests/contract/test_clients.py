"""The standard Python client for PostgREST works with our API."""

from collections.abc import Iterator
from uuid import uuid4

import pytest
from postgrest import APIError, CountMethod, SyncPostgrestClient

from common.system.paths import REPOSITORY
from tests.support.serving import Api, bearer


@pytest.fixture
def rest(api: Api) -> Iterator[SyncPostgrestClient]:
    with SyncPostgrestClient(api.url, headers=bearer()) as client:
        yield client


def test_functions_can_be_called(rest: SyncPostgrestClient) -> None:
    assert rest.rpc("echo", {"words": "ab", "times": 2}).execute().data == "abab"
    assert rest.rpc("echo", {"words": "ab", "times": 2}, get=True).execute().data == "abab"
    assert rest.rpc("rows", {}).execute().data[1] == {"number": 2, "name": "two"}
    assert rest.rpc("where_written", {}).execute().data is False


def test_single_returns_one_object(rest: SyncPostgrestClient) -> None:
    assert rest.rpc("pair", {}).single().execute().data == {"number": 1, "name": "one"}
    with pytest.raises(APIError) as raised:
        rest.rpc("rows", {}).single().execute()
    assert (raised.value.code, raised.value.details) == ("PGRST116", "The result contains 2 rows")


def test_all_columns_can_be_selected(rest: SyncPostgrestClient) -> None:
    assert len(rest.rpc("rows", {}).select("*").execute().data) == 2
    assert len(rest.rpc("rows", {}, get=True, count=CountMethod.exact).execute().data) == 2


@pytest.mark.parametrize("get", [False, True])
def test_rows_are_filtered(rest: SyncPostgrestClient, get: bool) -> None:
    one, two = {"number": 1, "name": "one"}, {"number": 2, "name": "two"}
    for choose, rows in (
        (lambda asked: asked.eq("name", "one"), [one]),
        (lambda asked: asked.in_("name", ["two", 'a,"b"']), [two]),
        (lambda asked: asked.like_any_of("name", "o*,x*"), [one]),
        (lambda asked: asked.limit(1), [one]),
        (lambda asked: asked.order("number", desc=True), [two, one]),
        (lambda asked: asked.range(1, 1), [two]),
        (lambda asked: asked.select("name"), [{"name": "one"}, {"name": "two"}]),
        (lambda asked: asked.or_("number.eq.1,number.eq.2"), [one, two]),
    ):
        assert choose(rest.rpc("rows", {}, get=get)).execute().data == rows
    assert rest.rpc("rows", {}, get=get).csv().execute().data == "number,name\n1,one\n2,two"


def test_rows_are_counted(rest: SyncPostgrestClient) -> None:
    answer = rest.rpc("rows", {}, count=CountMethod.exact).limit(1).execute()
    assert (len(answer.data), answer.count) == (1, 2)


def test_errors_carry_their_code_and_hint(rest: SyncPostgrestClient) -> None:
    with pytest.raises(APIError) as raised:
        rest.rpc("read_and_fail", {}).execute()
    assert raised.value.code == "SR018"
    assert raised.value.hint == "try"


def test_head_errors_carry_their_code(rest: SyncPostgrestClient) -> None:
    with pytest.raises(APIError) as raised:
        rest.rpc("read_and_fail", {}, head=True).execute()
    assert raised.value.code == "SR018"


def test_another_schema_is_refused(api: Api) -> None:
    with SyncPostgrestClient(api.url, schema="core") as client, pytest.raises(APIError) as raised:
        client.rpc("rows", {}).execute()
    assert raised.value.code == "PGRST106"


def test_the_manuals_hook_sends_the_consistency_token_back_for_a_minute(api: Api) -> None:
    page = (REPOSITORY / "docs/explanations/consistency.md").read_text()
    with SyncPostgrestClient(api.url, headers=bearer(sub=str(uuid4()))) as client:
        sample = {"api": client}
        exec(page.partition("```python")[2].partition("```")[0], sample)
        sent = []
        client.session.event_hooks["request"].append(sent.append)
        ends = {"from_lon": 0, "from_lat": 51, "to_lon": 0.01, "to_lat": 51}
        client.rpc("start_journey", {"journey_id": str(uuid4()), **ends}).execute()
        client.rpc("my_journeys", {}).execute()
        sample["kept"]["until"] -= 60
        client.rpc("my_journeys", {}).execute()
    assert ["x-consistency-token" in request.headers for request in sent] == [False, True, False]
