"""The playground: a page of the local profile that plays a walk and shows the outbox.

It has a process and a port of its own, so that no mistake in the API's settings can expose it.
"""

import sys
import time
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager
from itertools import islice

import httpx
import psycopg
import uvicorn
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, RedirectResponse, Response
from starlette.routing import Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.templating import Jinja2Templates
from starlette.types import ASGIApp

from common.languages import DEFAULT_NAME
from common.settings import Settings, settings
from common.system.paths import FILES
from ops.cli.demo.calls import RecordingTransport
from ops.cli.demo.guard import NO_TRIAL, guarded
from ops.cli.demo.mail import Mail
from ops.cli.demo.play import Play
from ops.people.token import sign
from ops.servers.processes import playground
from ops.shared.trial import is_trial

_MOST_MESSAGES = 100
_FILES = f"/files/{int(time.time())}"
"""This path changes at every start, so that no browser keeps the scripts of an older release."""
_PRIVATE = {"cache-control": "no-store", "x-content-type-options": "nosniff"}
_POLICY = "default-src 'self'; img-src 'self' data: blob:; base-uri 'none'; frame-ancestors 'none'"
_RELAYED = ("/alert", "/rpc/{name}", "/tiles", "/tiles/{rest:path}", "/web/{rest:path}")
"""The map and the friend's page need these paths, which no other origin may read or frame."""
_RELAYED_HEADERS = ("authorization", "cache-control", "content-type", "x-consistency-token")


class Playground:
    """The routes of the playground."""

    def __init__(self, values: Settings) -> None:
        self._values, self._url = values, f"http://127.0.0.1:{values.gateway_port}"
        transport = RecordingTransport()
        self._gateway = httpx.AsyncClient(base_url=self._url, transport=transport, timeout=30)
        self._play = Play(values, self._url, transport)
        self._mail = Mail.of(values)
        self._templates = Jinja2Templates(FILES / "web")

    def application(self) -> ASGIApp:
        routes = [
            Route("/", self._page),
            Route("/messages", self._messages),
            Route("/operate", self._operate),
            Route("/play", self._state),
            Route("/play/{choice}", self._choose, methods=["POST"]),
            Mount(_FILES, StaticFiles(directory=FILES / "web")),
            *(Route(path, self._relay, methods=["GET", "POST"]) for path in _RELAYED),
        ]
        return guarded(Starlette(routes=routes, lifespan=self._lifespan))

    @asynccontextmanager
    async def _lifespan(self, _application: Starlette) -> AsyncIterator[None]:
        async with aclosing(self._gateway):
            yield
            await self._play.close()

    def _page(self, request: Request) -> Response:
        return self._templates.TemplateResponse(
            request,
            "playground/page.html",
            {"platform": self._values.public_url or self._url, "files": _FILES} | self._branding(),
            headers=_PRIVATE | {"content-security-policy": _POLICY},
        )

    def _branding(self) -> dict[str, str | None]:
        """Return the service's name, and its own logo as a data URL if it has one."""
        try:
            with psycopg.connect(self._values.owner_conninfo, connect_timeout=2) as database:
                [(name, logo)] = database.execute("select name, logo_64 from core.branding")
        except psycopg.OperationalError:
            name, logo = DEFAULT_NAME, None  # The outbox is of use without the database.
        return {
            "service": name,
            "logo": logo and f"data:image/png;base64,{b64encode(logo).decode()}",
        }

    def _messages(self, request: Request) -> Response:
        # A phone number's plus sign becomes a space unless the caller escapes it.
        to = request.query_params.get("to", "").replace(" ", "+").lower() or None
        return JSONResponse(list(islice(self._mail.messages(to), _MOST_MESSAGES)), headers=_PRIVATE)

    def _operate(self, _request: Request) -> Response:
        token = sign(self._values, "web_operator", None, "Playground")
        return RedirectResponse(f"{self._url}/operate#token={token}", 303, _PRIVATE)

    async def _state(self, _request: Request) -> Response:
        return JSONResponse(self._play.state(), headers=_PRIVATE)

    async def _choose(self, request: Request) -> Response:
        status = 200 if self._play.choose(request.path_params["choice"]) else 409
        return JSONResponse(self._play.state(), status, _PRIVATE)

    async def _relay(self, request: Request) -> Response:
        try:
            answer = await self._gateway.request(
                request.method,
                request.url.path,
                params=request.url.query,
                content=await request.body(),
                headers={k: v for k, v in request.headers.items() if k in _RELAYED_HEADERS},
            )
        except httpx.TransportError:
            return PlainTextResponse("The gateway does not answer. See `saferoute status`.", 502)
        headers = _PRIVATE | {k: v for k, v in answer.headers.items() if k in _RELAYED_HEADERS}
        headers["content-security-policy"] = answer.headers.get(
            "content-security-policy", _POLICY
        ).replace("frame-ancestors 'none'", "frame-ancestors 'self'")
        return Response(answer.content, answer.status_code, headers)


def main() -> None:
    """Serve the playground until SIGTERM, unless the installation is more than a trial."""
    if not is_trial(values := settings()):
        sys.exit(NO_TRIAL)
    port = playground(values).port
    assert port is not None
    # An access log would hold phone numbers, and the positions of tiles.
    uvicorn.run(
        Playground(values).application(),
        host=values.playground_host,
        port=port,
        ws="none",
        access_log=False,
        timeout_graceful_shutdown=1,
    )


if __name__ == "__main__":
    main()
