"""A minimal service for comparison, which only calls our SQL functions from Starlette and asyncpg.

It checks no token and does not translate SQL errors into HTTP statuses. Its database connections
have a fixed role and fixed JWT claims.
"""

import contextlib
import os
from collections.abc import AsyncIterator

import asyncpg
import orjson
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

MY_JOURNEYS = 'select api.my_journeys("limit" => $1)::text'
START_JOURNEY = """
select api.start_journey(journey_id => $1, from_lon => $2, from_lat => $3)::text
"""
RECORD_POINTS = "select api.record_points(journey_id => $1, points => $2)::text"


async def _no_reset(_connection: asyncpg.Connection) -> None:
    pass


@contextlib.asynccontextmanager
async def lifespan(app: Starlette) -> AsyncIterator[None]:
    """Open a connection pool like the API's: of the same size, and with no reset on release."""
    size = int(os.environ["RPC_POOL_SIZE"])
    settings = {"role": "authenticated", "request.jwt.claims": os.environ["RPC_CLAIMS"]}
    async with asyncpg.create_pool(
        os.environ["RPC_BARE_DSN"],
        min_size=size,
        max_size=size,
        reset=_no_reset,
        server_settings=settings,
    ) as app.state.pool:
        yield


async def my_journeys(request: Request) -> Response:
    """List journeys. This measures a GET with one argument."""
    limit = int(request.query_params["limit"])
    return _json(await request.app.state.pool.fetchval(MY_JOURNEYS, limit))


async def start_journey(request: Request) -> Response:
    """Start a journey. This measures a POST with three arguments."""
    sent = orjson.loads(await request.body())
    arguments = (sent["journey_id"], sent["from_lon"], sent["from_lat"])
    return _json(await request.app.state.pool.fetchval(START_JOURNEY, *arguments))


async def record_points(request: Request) -> Response:
    """Store positions. This measures a POST with a list of objects."""
    sent = orjson.loads(await request.body())
    arguments = (sent["journey_id"], orjson.dumps(sent["points"]).decode())
    return _json(await request.app.state.pool.fetchval(RECORD_POINTS, *arguments))


def _json(value: str) -> Response:
    return Response(value, media_type="application/json")


app = Starlette(
    routes=[
        Route("/rpc/my_journeys", my_journeys),
        Route("/rpc/start_journey", start_journey, methods=["POST"]),
        Route("/rpc/record_points", record_points, methods=["POST"]),
    ],
    lifespan=lifespan,
)
