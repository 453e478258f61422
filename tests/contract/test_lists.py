"""Our own lists can be filtered, ordered, counted and written as CSV by standard clients."""

import csv
import io
import uuid
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

import httpx
import pytest
from postgrest import CountMethod, SyncPostgrestClient

from tests.support.answers import assert_error
from tests.support.serving import Api, bearer, consistent_client

WALKS = [str(uuid.uuid4()) for _ in range(25)]
"""Journey ids, oldest first. There are more than 20, so that the list exceeds one page."""
NAMES = ['=HYPERLINK("x")', 'Sam, "the" elder', "Zoë"]


@pytest.fixture(scope="module")
def walker(api: Api, database) -> Iterator[httpx.Client]:
    user_id = str(uuid.uuid4())
    with consistent_client(api) as client:
        client.headers.update(bearer(sub=user_id))
        for number, name in enumerate(NAMES):
            database.execute(
                "insert into core.contacts (contact_id, user_id, name, from_name, channel, address,"
                " language, priority) values (gen_random_uuid(), %s, %s, 'R', 'sms', %s, 'en', %s)",
                [user_id, name, f"+44207946000{number}", 9 + number],
            )
        for number, walk in enumerate(WALKS):
            began = datetime.now(UTC) - timedelta(hours=30 - number)
            given = {"from_lon": number, "from_lat": 51, "started_at": began.isoformat()}
            answer = client.post("/rpc/start_journey", json={"journey_id": walk, **given})
            assert "X-Consistency-Token" in answer.headers, answer.text
        yield client


@pytest.fixture(params=["", "/rest/v1"])
def rest(request, api: Api, walker: httpx.Client) -> Iterator[SyncPostgrestClient]:
    headers = {name: walker.headers[name] for name in ("Authorization", "X-Consistency-Token")}
    with SyncPostgrestClient(api.url + request.param, headers=headers) as client:
        yield client


def ids(rows) -> list[str]:
    return [row["journey_id"] for row in rows]


@pytest.mark.parametrize("get", [False, True])
def test_filters_and_ordering_apply_to_all_walks_not_only_the_first_page(rest, get: bool) -> None:
    def walks(**how):
        return rest.rpc("my_journeys", {}, get=get, **how)

    assert ids(walks().execute().data) == WALKS[:4:-1]
    assert ids(walks().eq("journey_id", WALKS[0]).execute().data) == WALKS[:1]
    assert ids(walks().order("started_at").limit(2).execute().data) == WALKS[:2]
    assert ids(walks().range(22, 23).execute().data) == [WALKS[2], WALKS[1]]
    assert ids(walks().limit(1).execute().data) == WALKS[-1:]
    assert ids(walks().gt("from_lon", 9).order("from_lon").execute().data) == WALKS[10:]
    counted = walks(count=CountMethod.exact).limit(3).execute()
    assert (len(counted.data), counted.count) == (3, 25)


def test_a_filtered_row_equals_the_same_row_of_an_unfiltered_call(rest) -> None:
    plain = rest.rpc("my_journeys", {}).execute().data[0]
    chosen = rest.rpc("my_journeys", {}).eq("started_at", plain["started_at"]).single().execute()
    assert chosen.data == plain
    names = rest.rpc("my_contacts", {}).select("name").order("priority", desc=True).execute()
    assert names.data == [{"name": name} for name in reversed(NAMES)]


def test_a_functions_own_paging_arguments_still_work(walker: httpx.Client) -> None:
    assert ids(walker.get("/rpc/my_journeys?limit=2").json()) == WALKS[:-3:-1]
    assert_error(walker.get("/rpc/my_journeys?limit=101"), 400, "SR018")
    page = walker.post("/rpc/my_journeys?order=started_at", json={"limit": 3}).json()
    assert ids(page) == WALKS[-3:]
    before = {"before": page[0]["started_at"], "select": "journey_id", "limit": 1}
    assert walker.get("/rpc/my_journeys", params=before).json() == [{"journey_id": WALKS[-4]}]
    assert_error(walker.get("/rpc/my_journeys?order=nothing"), 400, "42703")


def test_csv_has_one_row_per_item_and_escapes_spreadsheet_formulas(walker: httpx.Client) -> None:
    text = walker.get("/rpc/my_contacts", headers={"Accept": "text/csv"}).text
    rows = list(csv.DictReader(io.StringIO(text)))
    assert [row["name"] for row in rows] == [f"'{NAMES[0]}", *NAMES[1:]]
    assert (rows[0]["address"], rows[0]["answered_at"]) == ("+442079460000", "")


def test_an_empty_list_has_a_count_of_zero(walker: httpx.Client) -> None:
    answer = walker.get("/rpc/my_reports", headers={"Prefer": "count=exact"})
    assert (answer.json(), answer.headers["content-range"]) == ([], "*/0")


def test_the_columns_parameter_selects_which_body_keys_are_arguments(client: httpx.Client) -> None:
    body = {"words": "ab", "times": 2, "other": 1}
    assert client.post("/rpc/echo?columns=words", json=body).json() == "ab"
    assert client.post('/rpc/echo?columns="words",times', json=[body, {"x": 1}]).json() == "abab"
    assert_error(client.post("/rpc/echo?columns=", json=body), 400, "PGRST100")
    assert_error(client.post("/rpc/echo", json=[{"words": "a"}, {"times": 1}]), 400, "PGRST102")
