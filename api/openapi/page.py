"""`/docs`: the OpenAPI document in the viewer Scalar. The page contacts no other server."""

from jinja2 import Environment, FileSystemLoader
from starlette.responses import Response
from starlette.routing import Route

from api.endpoints.pages.files import FOLDER, TYPES, web_files

_HEADERS = {
    # Scalar writes its styles into the page.
    "content-security-policy": "default-src 'none'; script-src 'self'; "
    "style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    "referrer-policy": "no-referrer",
    "x-content-type-options": "nosniff",
    "cache-control": "no-cache",
}


def page() -> list[Route]:
    """Read the page's files and return their routes."""
    files, templates = web_files(), Environment(loader=FileSystemLoader(FOLDER), autoescape=True)
    template = templates.get_template("api-page/docs.html")
    html = template.render(viewer=files.of("vendor/scalar"), file=files.address)
    return [
        _route("/docs", html.encode(), "text/html"),
        *(
            _route(f"/docs{end}", (FOLDER / "api-page" / f"docs{end}").read_bytes(), TYPES[end])
            for end in (".js", ".css")
        ),
    ]


def _route(path: str, body: bytes, media_type: str) -> Route:
    async def answer(_request: object) -> Response:
        return Response(body, headers=_HEADERS, media_type=media_type)

    return Route(path, answer)
