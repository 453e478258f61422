"""Serve the operator's logo, and the manifest with which a phone installs the console."""

from collections.abc import Callable

import orjson
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.catalogue.branding import Branding
from api.endpoints.pages.files import CACHE_FOREVER, web_files
from api.shared.errors import no_such_path

MANIFEST = "/app.webmanifest"
_COLOUR = "#14202b"


def icon(branding: Branding, size: int) -> str:
    """Return the URL of the logo as a PNG of 192 or 512 pixels."""
    if branding.logo_512 is None:
        return web_files().address(f"console/icon-{size}.png")
    return f"/web/{branding.logo_version}/logo-{size}.png"


def tab_icon(branding: Branding) -> str:
    """Return the URL of the logo for a browser's tab."""
    return icon(branding, 192) if branding.logo_512 else web_files().address("console/icon.svg")


def routes(current: Callable[[], Branding]) -> list[Route]:
    """Return the routes, which must come before that of the other files under `/web/`."""

    async def manifest(_request: Request) -> Response:
        headers = {"cache-control": "no-cache", "x-content-type-options": "nosniff"}
        return Response(_manifest(current()), 200, headers, "application/manifest+json")

    async def logo(request: Request) -> Response:
        branding = current()
        content = {192: branding.logo_192, 512: branding.logo_512}.get(request.path_params["size"])
        if content is None:
            raise no_such_path()
        is_current = request.path_params["version"] == branding.logo_version
        headers = {
            "cache-control": CACHE_FOREVER if is_current else "no-store",
            "x-content-type-options": "nosniff",
        }
        return Response(content, 200, headers, "image/png")

    return [Route(MANIFEST, manifest), Route("/web/{version}/logo-{size:int}.png", logo)]


def _manifest(branding: Branding) -> bytes:
    icons = [
        {"src": icon(branding, size), "sizes": f"{size}x{size}", "type": "image/png"}
        for size in (192, 512)
    ]
    if branding.logo_512 is None:
        # Only the installed logo is known to survive being cropped to a circle.
        icons[-1]["purpose"] = "any maskable"
        icons.append({"src": tab_icon(branding), "sizes": "any", "type": "image/svg+xml"})
    return orjson.dumps(
        {
            "name": branding.name,
            "short_name": branding.name,
            "start_url": "/walk",
            "scope": "/",
            "display": "standalone",
            "background_color": _COLOUR,
            "theme_color": _COLOUR,
            "icons": icons,
            "shortcuts": [{"name": "SOS", "url": "/walk#sos"}],
        }
    )
