"""The ASGI application."""

import contextlib
from collections.abc import AsyncIterator

from starlette.applications import Starlette
from starlette.types import Receive, Scope, Send

from api.backend import Backend
from api.endpoints.accounts.endpoints import Auth
from api.endpoints.callbacks.gateways import GatewayCallbacks
from api.endpoints.callbacks.telegram import TelegramCallbacks
from api.endpoints.callbacks.twilio import Callbacks
from api.endpoints.osrm import Osrm
from api.endpoints.outside.endpoint import OutsideRoutes
from api.endpoints.outside.engines import Outside
from api.endpoints.pages.console import pages
from api.endpoints.pages.manual import manual
from api.endpoints.push_key import public_push_key
from api.endpoints.redis_nodes import redis_nodes
from api.endpoints.reports import Reports
from api.endpoints.tiles import Tiles
from api.endpoints.trackers import endpoint as trackers
from api.http import cors
from api.http.routing import Web
from api.http.traffic import Traffic
from api.monitoring.admin import Admin
from api.monitoring.sign_in import SignIn
from api.openapi.endpoint import Description
from api.openapi.page import page
from api.rpc.endpoint import PREFIX, SUPABASE_PREFIX
from api.shared.errors import RequestError
from api.streams import events
from common.settings import Settings


class Application:
    """The ASGI application, which routes `/rpc/...`, `/auth/...`, `/track` and the pages. Its
    `admin` attribute is the separate application for the admin port.
    """

    def __init__(self, settings: Settings) -> None:
        """Build the routes. Connections are opened later, when the server starts."""
        self._backend = backend = Backend(settings)
        self.servers, self._catalogue = backend.servers, backend.catalogue
        self._auth = Auth(
            settings,
            backend.servers,
            backend.catalogue,
            backend.redis,
            backend.limits,
            backend.signing,
            backend.tokens,
            backend.publications,
        )
        description = Description(backend.servers, backend.catalogue, backend.admission)
        reports = Reports(backend.admission, backend.dispatcher, backend.servers)
        callbacks = Callbacks(settings, backend.servers, backend.catalogue)
        self._outside = Outside(settings, backend.servers)
        style = settings.map_style_url
        outside_routes = OutsideRoutes(
            backend.catalogue, backend.admission, backend.dispatcher, self._outside
        )
        routes = [
            # Tiles come first, because routes are tried in order and a map requests 30 tiles at a
            # time.
            *Tiles(backend.servers, backend.catalogue, backend.admission, style).routes(),
            *self._auth.routes(),
            *pages(
                style,
                settings.map_style_origins,
                public_push_key(settings),
                terms_url=settings.terms_url,
                privacy_url=settings.privacy_url,
            ),
            *callbacks.routes(),
            *TelegramCallbacks(settings, backend.servers, backend.catalogue).routes(),
            *GatewayCallbacks(settings, backend.servers, backend.catalogue).routes(),
            reports.route(),
            description.route(),
            *page(),
            outside_routes.route(),
            Osrm(backend.catalogue, backend.admission, backend.dispatcher).route(),
            redis_nodes(backend.admission, backend.redis),
            manual(),
        ]
        self._rpc = backend.rpc
        self._track = trackers.Track(backend)
        self._web = Web(backend.log, backend.catalogue, routes, self._lifespan)
        self._events = events.Events(backend.live, backend.log)
        origins = settings.cors_origins
        self._for_pages = cors.allowing(self._route, origins) if origins else None
        self.traffic = Traffic(self._refusal, settings.api_connections, self._events.end)
        admin = Admin(
            backend.servers,
            backend.catalogue,
            backend.redis,
            self.traffic,
            backend.route_engine,
            SignIn(settings, backend.signing, backend.redis, backend.servers),
        )
        self.admin = admin.application()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        headers = scope.get("headers", ())
        if self._for_pages is not None and any(name == b"origin" for name, _ in headers):
            await self._for_pages(scope, receive, send)
        else:
            await self._route(scope, receive, send)

    async def _route(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Route a request.

        The busiest paths bypass Starlette, whose middleware would cost a tenth of a request's CPU
        time.
        """
        path = scope.get("path", "").removeprefix(SUPABASE_PREFIX)
        if scope["type"] == "http" and (path.startswith(PREFIX) or self._catalogue.has_view(path)):
            await self._rpc(scope, receive, send)
        elif scope["type"] == "http" and scope["path"] in trackers.PATHS:
            await self._track(scope, receive, send)
        elif scope["type"] == "http" and scope["path"] == events.PATH:
            await self._events(scope, receive, send)
        else:
            await self._web(scope, receive, send)

    @contextlib.asynccontextmanager
    async def _lifespan(self, _app: Starlette) -> AsyncIterator[None]:
        await self._backend.open()
        yield
        await self._outside.close()
        await self._track.close()
        await self._backend.close()
        self._auth.close()

    def _refusal(self, code: str) -> RequestError:
        """Build the error for this code, with the message from the catalogue (the API's metadata,
        cached from the database).

        If the catalogue is not loaded yet, return a 503 error instead.
        """
        try:
            return self._catalogue.contents.error(code)
        except RequestError as unknown:
            return unknown
