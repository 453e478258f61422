"""The Starlette application: its routes, its middleware and its lifespan.

To follow a call to its replica, read `Rpc.handle` in rpc/endpoint.py, `Dispatcher.call` in
rpc/call.py, `Servers.read` in database/servers.py, and database/replica_routing.py.
"""

import contextlib
from collections.abc import AsyncIterator

from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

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
from api.endpoints.trackers.endpoint import Track
from api.http.cors import Cors
from api.http.log_middleware import RequestLogMiddleware
from api.http.responses import exception_handlers
from api.openapi.endpoint import Description
from api.openapi.page import page
from api.rpc.endpoint import Rpc
from api.rpc.view_route import ViewRoute
from api.shared.errors import no_such_path
from api.streams.events import Events
from common.settings import Settings

_ANY = ()
"""Starlette passes every method to such a route, and the endpoint refuses the wrong ones."""


def create_app(settings: Settings, backend: Backend, events: Events) -> Starlette:
    """Build the application. Its lifespan opens and closes the backend's connections."""
    servers, catalogue = backend.servers, backend.catalogue
    admission, dispatcher = backend.admission, backend.dispatcher
    rpc = Rpc(admission, catalogue, dispatcher, servers)
    track, outside = Track(backend), Outside(settings, servers)
    auth = Auth(
        settings,
        servers,
        catalogue,
        backend.redis,
        backend.limits,
        backend.signing,
        backend.tokens,
        backend.publications,
    )

    # Routes are tried in order, so the busiest come first. Supabase's clients use /rest/v1.
    routes = [
        Route("/rpc/{function:path}", rpc.handle, methods=_ANY),
        Route("/rest/v1/rpc/{function:path}", rpc.handle, methods=_ANY),
        ViewRoute("/{view}", rpc.handle, catalogue),
        ViewRoute("/rest/v1/{view}", rpc.handle, catalogue),
        Route("/track", track.handle, methods=_ANY),
        Route("/track/", track.handle, methods=_ANY),
        Route("/track/gpslogger.properties", track.handle, methods=_ANY),
        Route("/live/events", events, methods=_ANY),
        *Tiles(servers, catalogue, admission, settings.map_style_url).routes(),
        *auth.routes(),
        *pages(
            settings.map_style_url,
            settings.map_style_origins,
            public_push_key(settings),
            terms_url=settings.terms_url,
            privacy_url=settings.privacy_url,
            branding=catalogue.branding,
        ),
        *Callbacks(settings, servers, catalogue).routes(),
        *TelegramCallbacks(settings, servers, catalogue).routes(),
        *GatewayCallbacks(settings, servers, catalogue).routes(),
        Reports(admission, dispatcher, servers).route(),
        *Description(servers, catalogue, admission).routes(),
        *page(),
        OutsideRoutes(catalogue, admission, dispatcher, outside).route(),
        Osrm(catalogue, admission, dispatcher).route(),
        redis_nodes(admission, backend.redis),
        manual(),
        # Starlette would redirect these, because only a slash sets them apart from a route.
        *(
            Route(path, _not_found, methods=_ANY)
            for path in ("/rpc", "/rest/v1/rpc", "/live/events/")
        ),
    ]

    middleware = []
    if settings.otlp_endpoint is not None:
        from api.monitoring.telemetry import Traced

        middleware.append(Middleware(Traced, servers, settings.otlp_endpoint))
    middleware.append(Middleware(Cors, settings.cors_origins))
    middleware.append(Middleware(RequestLogMiddleware, backend.log))

    @contextlib.asynccontextmanager
    async def lifespan(_app: Starlette) -> AsyncIterator[None]:
        await backend.open()
        yield
        outside.close()
        await track.close()
        await backend.close()
        auth.close()

    return Starlette(
        routes=routes,
        middleware=middleware,
        exception_handlers=exception_handlers(catalogue),
        lifespan=lifespan,
    )


async def _not_found(_request: Request) -> Response:
    raise no_such_path()
