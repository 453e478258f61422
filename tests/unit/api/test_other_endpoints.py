"""Routes return errors in the API's format, and the pages that links in messages
open work on old phones.
"""

import asyncio
import logging
import re
import traceback
from collections.abc import AsyncIterator
from typing import cast

import httpx
import pytest
from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import Response, StreamingResponse
from starlette.routing import Route

from api.catalogue.cache import Catalogue
from api.endpoints.pages.console import FOLDER, NAMES
from api.http.log_middleware import RequestLogMiddleware
from api.http.request_log import RequestLog
from api.http.responses import exception_handlers
from api.shared.errors import OverloadedError, RequestError

_NUMBER = "+447700900123"
_NO_CATALOGUE = cast(Catalogue, None)  # These routes call no SQL function.


async def _refusing(_request: Request) -> Response:
    raise RequestError(401, "SR041", "The session has ended.", headers={"retry-after": "3"})


async def _shed(_request: Request) -> Response:
    raise OverloadedError


async def _failing(_request: Request) -> Response:
    raise ValueError(_NUMBER)


async def _breaking_off(_request: Request) -> Response:
    async def chunks() -> AsyncIterator[bytes]:
        yield b"first"
        raise ValueError(_NUMBER)

    return StreamingResponse(chunks())


def ask(method: str, path: str) -> httpx.Response:
    async def asked() -> httpx.Response:
        routes = [
            Route("/refusing", _refusing, methods=["POST"]),
            Route("/shed", _shed),
            Route("/failing/{code}", _failing),
            Route("/breaking-off", _breaking_off),
        ]
        app = Starlette(
            routes=routes,
            middleware=[Middleware(RequestLogMiddleware, RequestLog())],
            exception_handlers=exception_handlers(_NO_CATALOGUE),
        )
        transport = httpx.ASGITransport(app)
        async with httpx.AsyncClient(transport=transport, base_url="http://api") as client:
            return await client.request(method, path)

    return asyncio.run(asked())


@pytest.mark.parametrize(
    ("method", "path", "status", "code"),
    [
        ("POST", "/refusing", 401, "SR041"),
        ("GET", "/refusing", 405, "PGRST117"),
        ("GET", "/nowhere", 404, "PGRST125"),
        ("GET", "/failing/123456", 500, "XX000"),
    ],
)
def test_an_error_body_has_code_message_details_and_hint(
    method: str, path: str, status: int, code: str
) -> None:
    response = ask(method, path)
    assert response.status_code == status
    assert list(response.json()) == ["code", "message", "details", "hint"]
    assert response.json()["code"] == code
    assert response.headers["proxy-status"] == f"PostgREST; error={code}"
    assert response.headers["content-type"] == "application/json; charset=utf-8"


def test_an_error_response_keeps_its_retry_after_or_allow_header() -> None:
    assert ask("POST", "/refusing").headers["retry-after"] == "3"
    assert ask("GET", "/refusing").headers["allow"] == "POST"


def test_a_shed_call_is_not_logged_as_an_error(caplog: pytest.LogCaptureFixture) -> None:
    assert ask("GET", "/shed").status_code == 503
    assert "request.failed" not in caplog.text


def test_an_exception_is_logged_without_its_message(caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.INFO):
        ask("GET", "/failing/123456")
    ours = [vars(record) for record in caplog.records if record.name.startswith("saferoute")]
    assert "ValueError in _failing" in str(ours)
    assert not any(secret in str(ours) for secret in ("447700", "123456"))


def test_an_exception_in_a_stream_reaches_the_server_without_its_message() -> None:
    with pytest.raises(RuntimeError, match="ValueError in") as raised:
        ask("GET", "/breaking-off")
    assert _NUMBER not in "".join(traceback.format_exception(raised.value))


@pytest.mark.parametrize("name", ["shared", "taps", *NAMES])
def test_page_scripts_use_no_javascript_features_that_old_phones_lack(name: str) -> None:
    script = re.sub(r"//.*", "", (FOLDER / f"{name}.js").read_text())
    newer = r"=>|`|\b(?:let|const|class|async|await|fetch|Promise|Map|Set)\b|\.\.\.|Object\.assign"
    methods = r"\.(?:includes|startsWith|endsWith|find|padStart|from|entries|values)\("
    assert not re.search(f"{newer}|{methods}", script)
