"""Repair a link to one of our pages whose `#` a mail gateway has rewritten as `%23`.

Such a link sends its token to the server. Our logs name only the route, never the path or query.
"""

import re
from collections.abc import Collection
from urllib.parse import quote, unquote

from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Match, Route
from starlette.types import Scope

# A link that has passed two gateways has %2523. The `?` of /check-in?home may be encoded too,
# and a gateway may have added a slash after the page's name.
_ENCODED = re.compile(
    r"/(?P<page>[a-z-]+)(?:/|%(?:25)*2[Ff])?"
    r"(?P<query>(?:\?|%(?:25)*3[Ff]).*?)?%(?:25)*23(?P<fragment>[^?]*)"
)
_HEADERS = {"cache-control": "no-store", "referrer-policy": "no-referrer"}


class EncodedLinks(Route):
    """Redirects /PAGE%23TOKEN to /PAGE#TOKEN. It must come before the routes of the pages."""

    def __init__(self, pages: Collection[str]) -> None:
        super().__init__("/{page}%23", _redirect)
        self._pages = pages

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """Match the URL as it was sent, because the `%23` may be in its query."""
        if scope["type"] != "http" or scope["method"] not in ("GET", "HEAD"):
            return Match.NONE, {}
        found = _ENCODED.match((scope["raw_path"] + b"?" + scope["query_string"]).decode("latin-1"))
        if found is None or found["page"] not in self._pages:
            return Match.NONE, {}
        return Match.FULL, {"endpoint": self.endpoint, "path_params": found.groupdict("")}


async def _redirect(request: Request) -> Response:
    page, query, fragment = (request.path_params[part] for part in ("page", "query", "fragment"))
    # If the whole link was encoded, so was the `=` in /watch#TOKEN&name=Ana.
    if "=" not in fragment:
        fragment = unquote(fragment)
    query = quote(unquote(unquote(query)), safe="?&=")
    # The address is relative, because the public address may have a path that a proxy removes.
    up = "../" * (request.scope["raw_path"].count(b"/") - 1)
    return RedirectResponse(f"{up}{page}{query}#{fragment}", 302, _HEADERS)
