"""The OpenAPI document: at `/` for the caller's role, and at `/docs/openapi.json` for the page.

At `/`, browsers are redirected to the web console at `/walk`.
"""

from importlib.metadata import version
from typing import NamedTuple

import orjson
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from api.callers.admission import Admission
from api.callers.signing import ROLE as SIGNED_IN_ROLE
from api.callers.tokens import ANONYMOUS_ROLE
from api.catalogue.cache import Catalogue, Contents
from api.database.servers import Servers
from api.http.caching import is_known, tag_of
from api.openapi import examples
from api.openapi.document import document
from api.schemas.functions import QUERY, described
from api.shared.errors import RequestError

MEDIA_TYPE = "application/openapi+json"
_ACCEPTED_TYPES = (MEDIA_TYPE, "application/json", "application/*", "*/*")
_TIMEOUT = 5.0


class _CachedDocument(NamedTuple):
    """A cached document, valid until the catalogue is reloaded."""

    contents: Contents
    body: bytes
    tag: bytes


class Description:
    """The routes that serve the OpenAPI document."""

    def __init__(self, servers: Servers, catalogue: Catalogue, admission: Admission) -> None:
        self._servers = servers
        self._catalogue = catalogue
        self._admission = admission
        self._cache: dict[tuple[str, str], _CachedDocument] = {}

    def routes(self) -> list[Route]:
        return [Route("/", self._answer), Route("/docs/openapi.json", self._for_page)]

    async def _for_page(self, request: Request) -> Response:
        """Describe the caller's endpoints, or without a token those of a signed-in person."""
        caller, admitted = await self._admission.let_in(request, "reads")
        role = SIGNED_IN_ROLE if caller.role == ANONYMOUS_ROLE else caller.role
        own, public = await self._description(role), await self._description(ANONYMOUS_ROLE)
        body = examples.filled(examples.for_page(own.body, public.body))
        headers = {"cache-control": "no-store", "x-content-type-options": "nosniff"}
        response = Response(body, 200, headers, "application/json")
        response.raw_headers.extend(admitted)
        return response

    async def _answer(self, request: Request) -> Response:
        accept = request.headers.get("accept", "*/*")
        # Redirect browsers to the console. Recognize them by XHTML in the Accept header rather than
        # by HTML, because Java's HTTP client also asks for HTML.
        if "application/xhtml+xml" in accept and "authorization" not in request.headers:
            return RedirectResponse("/walk", 302, {"vary": "Accept, Authorization"})
        if not any(
            kind.partition(";")[0].strip().lower() in _ACCEPTED_TYPES for kind in accept.split(",")
        ):
            refusal = f"None of these media types are available: {accept}"
            raise RequestError(406, "PGRST107", refusal)
        caller, admitted = await self._admission.let_in(request, "reads")
        kept = await self._description(caller.role)
        headers = {
            # The document depends on the caller, and caches must revalidate it.
            "cache-control": "private, no-cache",
            "etag": kept.tag.decode(),
            "vary": "Accept, Authorization, X-API-Key",
            "x-content-type-options": "nosniff",
        }
        if is_known(kept.tag, dict(request.headers.raw).get(b"if-none-match")):
            response = Response(status_code=304, headers=headers)
        else:
            response = Response(kept.body, 200, headers, f"{MEDIA_TYPE}; charset=utf-8")
        response.raw_headers.extend(admitted)
        return response

    async def _description(self, role: str) -> _CachedDocument:
        """Return the document for this role, querying the database once per catalogue snapshot."""
        # The result is unused. This call raises if the role is unknown or not allowed.
        await self._catalogue.timeout(role)
        contents = self._catalogue.contents
        schema = contents.schemas[0]
        kept = self._cache.get((schema, role))
        if kept is None or kept.contents is not contents:
            [[answer]] = await self._servers.read(QUERY, (schema, role), _TIMEOUT)
            body = orjson.dumps(
                document(described(answer), role=role, version=version("safe-route"))
            )
            kept = _CachedDocument(contents, body, tag_of(body))
            self._cache[schema, role] = kept
        return kept
