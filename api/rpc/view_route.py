"""The route of the views, whose names only the database knows."""

from collections.abc import Awaitable, Callable

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Match, Route
from starlette.types import Scope

from api.catalogue.cache import Catalogue


class ViewRoute(Route):
    """A route for every method, which matches only if `{view}` is in the catalogue."""

    def __init__(
        self, path: str, endpoint: Callable[[Request], Awaitable[Response]], catalogue: Catalogue
    ) -> None:
        super().__init__(path, endpoint, methods=())
        self._catalogue = catalogue

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """Leave other names to the later routes, and `/{view}/` without a redirect."""
        match, found = super().matches(scope)
        is_view = found and self._catalogue.has_view(f"/{found['path_params']['view']}")
        return (match, found) if is_view and scope["raw_path"][-1:] != b"/" else (Match.NONE, {})
