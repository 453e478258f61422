"""`/manual/`: serves the site that `make docs` has built, or else the same pages in plain HTML.

A serving host has no site generator, and its operators still need the manual when they are on call.
"""

import gzip
import re
from base64 import b64encode
from collections.abc import Iterable
from difflib import get_close_matches
from functools import lru_cache
from hashlib import sha256
from html import escape
from pathlib import Path

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.endpoints.pages.files import TYPES
from api.shared.errors import no_such_path
from common import manual as pages
from common.system.paths import FILES

_HTML = "text/html; charset=utf-8"
_TYPES = TYPES | {".html": _HTML, ".md": _HTML, ".json": "application/json", ".webp": "image/webp"}
_STYLE = (
    "body{max-width:50em;margin:0 auto;padding:1em;font:106%/1.5 sans-serif;"
    "overflow-wrap:break-word}img{max-width:100%}"
    "pre{overflow-x:auto}pre,code{background:#8882}table{display:block;overflow-x:auto}"
    "th,td{padding:.2em .8em .2em 0;text-align:left;vertical-align:top}"
    ":root{color-scheme:light dark}"
)
_PRODUCT_LINKS = (
    ' · <a href="/walk">Console</a> · <a href="/operate">Operate</a> · <a href="/docs">API</a>'
)
_POLICY = (
    "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; connect-src 'self'; "
    "img-src 'self' data:; style-src 'self' 'unsafe-inline'; "
    "script-src 'self' 'wasm-unsafe-eval'"  # The search is written in WebAssembly.
)
_HEADERS = {
    "content-security-policy": _POLICY,
    "referrer-policy": "no-referrer",
    "x-content-type-options": "nosniff",
    "cache-control": "no-cache",
}


def manual(site: Path = pages.SITE) -> Route:
    """Return the route of the manual. A page answers with `.html`, `.md` or no ending."""

    # Starlette runs a plain function in a thread, so reading and compressing block no other call.
    def answer(request: Request) -> Response:
        name = request.path_params["name"] or "README"
        try:
            built_at = (site / pages.STAMP).stat().st_mtime
        except OSError:
            built_at = None
        files = _files(site, built_at)
        file = files.get(pages.as_html(name)) or files.get(pages.as_html(f"{name}.md"))
        if file is None:
            if "text/html" not in request.headers.get("accept", ""):
                raise no_such_path()
            return Response(_missing_page(name, files), 404, _HEADERS, _HTML)
        is_compressed = "gzip" in request.headers.get("accept-encoding", "")
        content, headers = _load(file, built_at, is_compressed)
        if request.headers.get("if-none-match") == headers["etag"]:
            return Response(None, 304, headers)
        return Response(content, 200, headers, _TYPES.get(file.suffix, "application/octet-stream"))

    return Route("/manual/{name:path}", answer)


@lru_cache(maxsize=1)
def _files(site: Path, built_at: float | None) -> dict[str, Path]:
    """Return the file for each address. A site that was built before an upgrade is ignored."""
    if built_at is not None and (site / pages.STAMP).read_text() == pages.digest():
        return {str(file.relative_to(site)): file for file in site.rglob("*") if file.is_file()}
    return {pages.address(source): FILES / source for source in pages.sources()}


@lru_cache(maxsize=1024)
def _load(file: Path, _built_at: float | None, is_compressed: bool) -> tuple[bytes, dict[str, str]]:
    """Return the body and the headers of a file's response."""
    content = _plain_page(file).encode() if file.suffix == ".md" else file.read_bytes()
    scripts = re.findall(b"<script>(.*?)</script>", content, re.S) if file.suffix == ".html" else []
    hashes = "".join(f" 'sha256-{b64encode(sha256(each).digest()).decode()}'" for each in scripts)
    headers = _HEADERS | {
        "content-security-policy": _POLICY + hashes,
        "etag": f'W/"{sha256(content).hexdigest()[:16]}"',
        "vary": "accept-encoding",
    }
    if is_compressed:
        return gzip.compress(content, 6), headers | {"content-encoding": "gzip"}
    return content, headers


def _plain_page(file: Path) -> str:
    page, present = file.relative_to(FILES).as_posix(), pages.sources()
    tokens = pages.parse(page)
    pages.relink(page, tokens, lambda path, _: pages.address(path) if path in present else None)
    front = "../" * pages.address(page).count("/") or "./"
    return _document(pages.title(tokens), pages.render(tokens), front, _PRODUCT_LINKS)


def _missing_page(name: str, addresses: Iterable[str]) -> str:
    """Return the page for a mistyped address, with links to the pages that have similar names."""
    by_stem: dict[str, list[str]] = {}
    for address in sorted(addresses):
        if address.endswith(".html"):
            by_stem.setdefault(Path(address).stem.lower(), []).append(escape(address))
    links = "".join(
        f'<li><a href="/manual/{address}">{address}</a></li>'
        for stem in get_close_matches(Path(name).stem.lower(), by_stem, cutoff=0.7)
        for address in by_stem[stem]
    )
    title = "The manual has no such page"
    offer = f"<p>These pages have similar names:</p><ul>{links}</ul>" if links else ""
    return _document(title, f"<h1>{title}</h1>{offer}", "/manual/")


def _document(title: str, main: str, front: str, links: str = "") -> str:
    return (
        '<!doctype html><html lang="en"><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width, initial-scale=1">'
        f"<title>{escape(title)}</title><style>{_STYLE}</style>"
        f'<nav><a href="{front}">Manual</a>{links}</nav><main>{main}</main>'
    )
