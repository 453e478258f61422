"""`/manual/`: serves the pages of `docs` as HTML, for operators on call.

Relative links between the pages keep working.
"""

import functools
import itertools
import re
from base64 import b64encode
from hashlib import sha256
from html import escape

from markdown_it import MarkdownIt
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.routing import Route

from api.shared.errors import no_such_path
from common.system.paths import FILES

FOLDERS = ("tutorials", "how-to", "reference", "explanations")
_MERGED = {
    "explanations/failover": "explanations/faults",
    "how-to/change-your-settings": "how-to/use-the-console",
    "how-to/give-integrators-a-key": "how-to/sign-people-in",
    "how-to/manage-cities": "how-to/add-a-city",
    "reference/console": "how-to/use-the-console",
    "reference/database-providers": "how-to/use-your-own-database",
    "reference/incidents": "how-to/moderate-reports",
    "reference/inputs": "reference/http",
    "reference/own-account": "reference/auth",
    "reference/walk-wishes": "reference/routes",
}
"""Addresses that earlier releases served, and the pages that now have their content."""
_NAME = re.compile("README|[a-z0-9-]+")
_STYLE = (
    "body{max-width:50em;margin:0 auto;padding:1em;font:106%/1.5 sans-serif;overflow-wrap:anywhere}"
    "pre{overflow-x:auto}pre,code{background:#8882}table{display:block;overflow-x:auto}"
    "th,td{padding:.2em .8em .2em 0;text-align:left;vertical-align:top}"
    ":root{color-scheme:light dark}"
)
_HEADERS = {
    "content-security-policy": "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; "
    f"style-src 'sha256-{b64encode(sha256(_STYLE.encode()).digest()).decode()}'",
    "referrer-policy": "no-referrer",
    "x-content-type-options": "nosniff",
    "cache-control": "no-cache",
}


def manual() -> list[Route]:
    """Return the routes of the manual's index and of its pages."""
    return [Route(f"/manual/{path}", _answer) for path in ("", "{name}", "{folder}/{name}")]


async def _answer(request: Request) -> Response:
    folder = request.path_params.get("folder", "")
    name = request.path_params.get("name", "README").removesuffix(".md")
    if folder not in ("", *FOLDERS) or not _NAME.fullmatch(name):
        raise no_such_path()
    if page := _MERGED.get(f"{folder}/{name}"):
        return RedirectResponse(f"../{page}", 301)
    return HTMLResponse(_page(folder, name), headers=_HEADERS)


@functools.cache
def _page(folder: str, name: str) -> str:
    try:
        text = (FILES / "docs" / folder / f"{name}.md").read_text()
    except FileNotFoundError:
        raise no_such_path() from None
    markdown = MarkdownIt("commonmark", {"html": False}).enable("table")
    tokens = markdown.parse(text)
    titles = []
    for token, inline in itertools.pairwise(tokens):
        # Generate the same anchors as GitHub, so that links to headings work.
        if token.type == "heading_open":
            titles.append(inline.content)
            words = re.sub(r"[^\w\- ]", "", inline.content.lower())
            token.attrSet("id", words.replace(" ", "-"))
    body = markdown.renderer.render(tokens, markdown.options, {})
    return (
        '<!doctype html><html lang="en"><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(titles[0] if titles else name)}</title><style>{_STYLE}</style>{body}"
    )
