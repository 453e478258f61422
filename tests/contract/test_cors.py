"""CORS, and the headers that stop proxies from caching responses."""

from collections.abc import Iterator

import httpx
import pytest

from tests.contract.sent_alert import Alert
from tests.support.postgres import Primary
from tests.support.serving import Api, bearer, serve

PAGE = "https://map.example"
OTHER = "https://evil.example"


@pytest.fixture(scope="module")
def open_client(api: Api, primary: Primary) -> Iterator[httpx.Client]:
    """Yield a client of an API that allows two origins. The default API allows none."""
    origins = {"SAFEROUTE_CORS_ORIGINS": f"{PAGE}, https://other.example"}
    with (
        serve([primary.port], "contract", primary.password, **origins) as served,
        httpx.Client(base_url=served.url) as client,
    ):
        yield client


def preflight(client: httpx.Client, origin: str, **asked: str) -> httpx.Response:
    headers = {"Origin": origin, "Access-Control-Request-Method": "POST", **asked}
    return client.options("/rpc/echo", headers=headers)


def test_a_preflight_from_an_allowed_origin_succeeds(open_client: httpx.Client) -> None:
    wanted = "authorization, content-type, idempotency-key, x-consistency-token, x-api-key"
    answer = preflight(open_client, PAGE, **{"Access-Control-Request-Headers": wanted})
    assert answer.status_code == 200
    assert answer.headers["access-control-allow-origin"] == PAGE
    assert "access-control-allow-credentials" not in answer.headers
    assert int(answer.headers["access-control-max-age"]) >= 7200
    assert "Origin" in answer.headers["vary"]
    delete = preflight(open_client, PAGE, **{"Access-Control-Request-Method": "DELETE"})
    assert delete.status_code == 200


@pytest.mark.parametrize(
    "header",
    [
        # Headers of PostgREST clients and supabase-js.
        *("Accept-Profile", "Content-Profile", "Prefer", "Range", "Range-Unit", "X-Retry-Count"),
        *("apikey", "X-Client-Info", "X-Supabase-Api-Version", "X-Region", "Accept"),
        *("traceparent", "tracestate", "baggage"),
        # Headers that apps add themselves.
        *("X-My-Custom-Header", "Cache-Control"),
    ],
)
def test_headers_of_clients_are_allowed(open_client: httpx.Client, header: str) -> None:
    asked = f"authorization,content-type,{header.lower()}"
    for method in ("GET", "POST"):
        names = {"Access-Control-Request-Method": method, "Access-Control-Request-Headers": asked}
        answer = preflight(open_client, PAGE, **names)
        assert answer.status_code == 200, answer.text
        allowed = answer.headers["access-control-allow-headers"].lower().split(",")
        assert header.lower() in allowed


@pytest.mark.parametrize(
    ("origin", "asked"),
    [
        (OTHER, {}),
        ("null", {}),
        (PAGE + ".evil.example", {}),
        (PAGE, {"Access-Control-Request-Method": "PUT"}),
    ],
)
def test_other_origins_and_methods_are_refused(
    open_client: httpx.Client, origin: str, asked: dict[str, str]
) -> None:
    answer = preflight(open_client, origin, **asked)
    assert answer.status_code == 400
    assert answer.headers.get("access-control-allow-origin") in (None, PAGE)


@pytest.mark.parametrize(
    ("path", "headers", "status"),
    [
        ("/rpc/rows", {}, 200),
        ("/rpc/rows", bearer(), 200),
        ("/rpc/nosuch", {}, 404),
        ("/rpc/members_only", {}, 401),
        ("/rpc/rows", {"Authorization": "Bearer x.y.z"}, 401),
        ("/rpc/fail_with?state=57014", {}, 500),
        ("/nowhere", {}, 404),
        ("/auth/sessions", {}, 401),
    ],
)
def test_an_allowed_origin_can_read_responses_and_errors(
    open_client: httpx.Client, path: str, headers: dict[str, str], status: int
) -> None:
    answer = open_client.get(path, headers={**headers, "Origin": PAGE})
    assert answer.status_code == status
    assert answer.headers["access-control-allow-origin"] == PAGE
    assert "Origin" in answer.headers["vary"]
    readable = answer.headers["access-control-expose-headers"].split(", ")
    for name in ("X-Consistency-Token", "RateLimit", "Retry-After", "Proxy-Status", "X-Request-Id"):
        assert name in readable
    stranger = open_client.get(path, headers={**headers, "Origin": OTHER})
    assert stranger.status_code == status
    assert "access-control-allow-origin" not in stranger.headers


def test_no_origin_is_allowed_by_default(client: httpx.Client) -> None:
    for answer in (
        client.get("/rpc/rows", headers={"Origin": PAGE}),
        client.options(
            "/rpc/rows", headers={"Origin": PAGE, "Access-Control-Request-Method": "GET"}
        ),
    ):
        assert not [name for name in answer.headers if name.startswith("access-control")]


def test_any_page_may_press_the_button_of_an_alert(client, open_client, database) -> None:
    asked = {
        "Access-Control-Request-Method": "POST",
        "Access-Control-Request-Headers": "content-type",
    }
    for each in (client, open_client):
        answer = each.options("/rpc/acknowledge_by_link", headers={"Origin": OTHER, **asked})
        assert (answer.status_code, answer.headers["access-control-allow-origin"]) == (200, "*")
    alert = Alert(client, database)
    body = {"token": alert.link.partition("#")[2]}
    answer = client.post("/rpc/acknowledge_by_link", json=body, headers={"Origin": OTHER})
    assert answer.headers["access-control-allow-origin"] == "*"
    assert alert.state() == "acknowledged"


@pytest.mark.parametrize("path", ["/rpc/rows", "/rpc/nosuch", "/nowhere"])
def test_responses_are_not_cacheable(client: httpx.Client, path: str) -> None:
    answer = client.get(path)
    assert answer.headers["cache-control"] == "no-store"
    assert answer.headers["x-content-type-options"] == "nosniff"
