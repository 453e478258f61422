"""A caller cannot buy time in the database with the filters and columns of a URL."""

import uuid

import pytest

from tests.contract.sent_alert import Alert
from tests.support.answers import assert_error
from tests.support.serving import bearer

STATE = "pgrst_scalar->>state"


@pytest.mark.parametrize(
    ("pattern", "names"),
    [
        *(("match.^t", ["two"]), ("imatch.^(ONE|THREE)$", ["one"]), ("not.match.w", ["one"])),
        *((r"match.\mt\w+\M", ["two"]), ("match.(?i)^[[:upper:]]{1,63}E$", ["one"])),
        *((r"match.^(?:\+?\d{2,15}|[^]o]+.)$", ["two"]), ("match.^.{0,255}$", ["one", "two"])),
        *(('match(all).{^o, "e{1,2}$"}', ["one"]), ("ilike(any).{ T* ,x}", ["two"])),
        *(("like(any).{}", []), ("ilike.*W_", ["two"])),
    ],
)
def test_ordinary_patterns_work(client, pattern, names):
    answer = client.get("/rpc/rows", params={"name": pattern})
    assert [row["name"] for row in answer.raise_for_status().json()] == names


@pytest.mark.parametrize(
    ("query", "cause"),
    [
        ({"name": r"match.^(.*)(.*)\2\1$"}, "back reference"),
        ({"name": r"match.[\c][](a)\1]"}, "back reference"),
        ({"name": "imatch.(?=a)b"}, "lookahead"),
        ({"name": "match.(?x)(.?){ 250 }"}, "character 1"),
        ({"name": "match.(.?){250}(a?){250}"}, "optional"),
        ({"name": "match.(abc){100}"}, "repeats written out"),
        ({"name": "match.((){250}){250}"}, "optional"),
        ({"name": r"match.((.*(\y){8,})+)*"}, "in a repeated part"),
        ({"name": "match." + r"(\y|a|)" * 9}, "anchors"),
        ({"name": r'match(any).{a,"(a)\\1"}'}, "back reference"),
        ({"or": r'(number.eq.1,not.and(name.match."(a)\\1"))'}, "back reference"),
        ({"name": "like.*" + "_" * 300}, "256 characters"),
        ({"name": "fts." + "a <-> " * 50}, "256 characters"),
        ({"name": "like(any).{" + ",".join(["a" * 200] * 6) + "}"}, "together"),
        ({"select": ",".join(["*"] * 102)}, "repeated columns"),
        ({"select": ",".join(f"a{n}:name::text" for n in range(102))}, "repeated columns"),
        ({"order": ",".join(["name->a"] * 101)}, "JSON paths"),
    ],
)
def test_what_could_be_slow_is_refused_with_its_cause(client, query, cause):
    assert cause in assert_error(client.get("/rpc/rows", params=query), 400, "SR104")["details"]


@pytest.mark.parametrize("pattern", ["match.a", "not.like.a*", "ilike(any).{a*}", "wfts.active"])
def test_no_pattern_runs_on_a_connection_for_alarms(client, pattern):
    answer = client.post("/rpc/alert_by_link", params={STATE: pattern}, json={"token": "x"})
    assert "connections for alarms" in assert_error(answer, 400, "SR104")["details"]


def test_no_pattern_runs_under_a_walkers_lock(client):
    headers, walk = bearer(sub=str(uuid.uuid4())), {"journey_id": str(uuid.uuid4())}
    client.post("/rpc/start_journey", json=walk | {"from_lon": 1, "from_lat": 1}, headers=headers)
    answer = client.post(f"/rpc/watch_journey?{STATE}=like.a*", json=walk, headers=headers)
    assert "walker" in assert_error(answer, 400, "SR104")["details"]
    answer = client.post(f"/rpc/watch_journey?{STATE}=eq.active", json=walk, headers=headers)
    assert answer.json()["state"] == "active"


def test_a_write_that_locks_no_walker_takes_a_pattern(client):
    url = "/rpc/write_list?pgrst_scalar->>0=like.a*"
    assert client.post(url, json={"entries": ["ab"]}, headers=bearer()).json() == ["ab"]


def test_select_and_comparisons_work_in_a_call_about_an_alert(client, database):
    body = {"token": Alert(client, database).link.partition("#")[2]}
    query = {"select": f"pgrst_scalar:{STATE}", STATE: "in.(acknowledged)"}
    assert client.post("/rpc/acknowledge_by_link", params=query, json=body).json() == "acknowledged"


@pytest.mark.parametrize("query", ["limit=0", f"{STATE}=in.()"])
def test_a_write_is_done_even_if_no_row_of_its_result_is_wanted(client, database, query):
    alert = Alert(client, database)
    body = {"token": alert.link.partition("#")[2]}
    assert client.post(f"/rpc/acknowledge_by_link?{query}", json=body).json() is None
    assert alert.state() == "acknowledged"
