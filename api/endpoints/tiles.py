"""`/tiles`: vector tiles and their TileJSON, read from any standby.

The SQL schema `tiles` decides what a tile shows. A URL that includes the data version always
returns the same tile, so browsers and the gateway can cache it without invalidation.
"""

import re
from typing import Any

import asyncpg
import orjson
from isal import igzip
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.callers.admission import Admission
from api.callers.tokens import ANONYMOUS
from api.catalogue.cache import Catalogue
from api.catalogue.refusals import refusal
from api.database.servers import Servers
from api.http.responses import response
from api.shared.errors import JSON, NOSNIFF

PATH = "/tiles"
_TILE = "select tile, is_lasting from tiles.answer($1, $2, $3, $4, $5)"
_DESCRIPTION = "select tiles.description($1, $2, $3)"
_MVT = (b"content-type", b"application/vnd.mapbox-vector-tile")
_FOR_EVER = (b"cache-control", b"public, max-age=31536000, immutable")
_FOR_A_MINUTE = (b"cache-control", b"public, max-age=60")
_FOR_A_MOMENT = (b"cache-control", b"public, max-age=5")
_NUMBER = re.compile("[0-9]{1,9}")
_MIN_COMPRESSED = 1400  # bytes; a tile that fits into one packet is not compressed


class Tiles:
    """The tile routes. Tiles are public, so they need no authentication."""

    def __init__(
        self,
        servers: Servers,
        catalogue: Catalogue,
        admission: Admission,
        style_url: str | None = None,
    ) -> None:
        """`style_url` is the URL of the operator's own map style. `/tiles` returns it with the
        layers.
        """
        self._style_url = style_url
        self._servers = servers
        self._catalogue = catalogue
        self._admission = admission

    def routes(self) -> list[Route]:
        return [
            Route(PATH, self._describe),
            Route(f"{PATH}/{{layer}}.json", self._describe),
            Route(f"{PATH}/{{layer}}/{{z}}/{{x}}/{{y}}.mvt", self._tile),
        ]

    async def _describe(self, request: Request) -> Response:
        """Return the list of layers, or one layer's TileJSON."""
        address = str(request.base_url).rstrip("/")
        layer = request.path_params.get("layer")
        body = (await self._read(request, _DESCRIPTION, layer, address))[0].encode()
        if layer is None:
            body = orjson.dumps(orjson.loads(body) | {"style": self._style_url})
        return response(200, [JSON, _FOR_A_MOMENT, NOSNIFF], body)

    async def _tile(self, request: Request) -> Response:
        params = request.path_params
        # Pass a malformed number as -1, which SQL rejects as out of range.
        place = [int(params[n]) if _NUMBER.fullmatch(params[n]) else -1 for n in ("z", "x", "y")]
        row = await self._read(request, _TILE, params["layer"], *place)
        tile, headers = row["tile"], [_MVT, _FOR_EVER if row["is_lasting"] else _FOR_A_MINUTE]
        if len(tile) >= _MIN_COMPRESSED:
            headers.append((b"vary", b"accept-encoding"))
            if "gzip" in request.headers.get("accept-encoding", ""):
                tile = igzip.compress(tile, 1, mtime=0)
                headers.append((b"content-encoding", b"gzip"))
        return response(200, [*headers, NOSNIFF], tile)

    async def _read(self, request: Request, statement: str, *arguments: Any) -> asyncpg.Record:
        """Apply the rate limit, run a statement, and return its only row. The request's query
        parameters are passed as a JSON object in the statement's last argument.
        """
        contents = self._catalogue.contents
        endpoint_class = contents.path_classes.get(PATH, "reads")
        client = request.client.host if request.client else ""
        await self._admission.admit(ANONYMOUS, endpoint_class, client)
        timeout = await self._catalogue.timeout(ANONYMOUS.role)
        query = orjson.dumps(dict(request.query_params)).decode()
        try:
            [row] = await self._servers.read(
                statement, (*arguments, query), timeout, absences=contents.absences
            )
        except asyncpg.PostgresError as error:
            raise refusal(error, contents.statuses, is_known=False) from None
        return row
