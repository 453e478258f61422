"""The admin port: `/live`, `/ready` and `/metrics`.

A separate port keeps internal details off the public port, and still responds when all client
connections and pools are in use. The handlers only read state in memory, so they never wait for
another service.
"""

import time
from dataclasses import asdict

import orjson
from prometheus_client import CONTENT_TYPE_LATEST, REGISTRY, CollectorRegistry, generate_latest
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.catalogue.cache import Catalogue
from api.database.servers import Servers
from api.monitoring.sign_in import SignIn
from api.monitoring.states import Clients, States
from api.rpc.route_engine import RouteEngine
from common.redis.client import Redis


class Admin:
    """The routes of the admin port."""

    def __init__(
        self,
        servers: Servers,
        catalogue: Catalogue,
        redis: Redis,
        clients: Clients,
        route_engine: RouteEngine,
        sign_in: SignIn | None = None,
    ) -> None:
        """`sign_in` reports whether people can sign in.

        It is None in the live gateway, which has no sign-in routes.
        """
        self._servers = servers
        self._catalogue = catalogue
        self._redis = redis
        self._clients = clients
        self._route_engine = route_engine
        self._sign_in = sign_in
        self._states = CollectorRegistry()
        self._states.register(States(servers, catalogue, redis, clients))
        if sign_in is not None:
            self._states.register(sign_in)

    def application(self) -> Starlette:
        return Starlette(
            routes=[
                Route("/live", _live),
                Route("/ready", self._ready),
                Route("/metrics", self._metrics),
            ]
        )

    async def _ready(self, _request: Request) -> Response:
        """Return 200 if the process is not stopping and can serve at least reads, and 503
        otherwise.

        The states of Redis, the route engine and sign-in are reported in the body but do not affect
        the status. Most requests work without them, so a failure of theirs must not make the load
        balancer stop sending us SOS requests.
        """
        states = self._servers.states()
        read_at = self._catalogue.read_at
        is_used = states["primary"] + states["standby"] > 0 and not states["full"]
        is_ready = read_at is not None and is_used and not self._clients.is_draining
        age = None if read_at is None else round(time.monotonic() - read_at, 3)
        body = {
            "ready": is_ready,
            "draining": self._clients.is_draining,
            "servers": [asdict(report) for report in self._servers.reports()],
            "catalogue": {"age_s": age},
            "redis": {"up": self._redis.is_up, "troubles": self._redis.problems},
            "route_engine": {"up": self._route_engine.is_up},
        }
        if self._sign_in is not None:
            obstacles = self._sign_in.obstacles()
            body["sign_in"] = {"possible": not obstacles, "obstacles": obstacles}
        return Response(orjson.dumps(body), 200 if is_ready else 503, media_type="application/json")

    async def _metrics(self, _request: Request) -> Response:
        page = generate_latest(REGISTRY) + generate_latest(self._states)
        return Response(page, headers={"content-type": CONTENT_TYPE_LATEST})


async def _live(_request: Request) -> Response:
    return Response(b'{"live":true}', media_type="application/json")
