"""Serve the scripts, styles and libraries of `web/` under `/web/...`.

Their URLs contain a version that changes whenever any file changes, so browsers can cache them
forever and never mix two releases. During an upgrade, a request may name a version that this
process does not have. The process then serves its own version of the file with `no-store`, so that
the wrong content is not cached.
"""

import asyncio
import gzip
import json
import re
from functools import cache
from hashlib import sha256
from pathlib import Path
from urllib.parse import urljoin

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.shared.errors import no_such_path
from common import languages
from common.system import listings
from common.system.paths import FILES

FOLDER = FILES / "web"
TYPES = {
    ".css": "text/css; charset=utf-8",
    ".js": "text/javascript; charset=utf-8",
    ".mjs": "text/javascript; charset=utf-8",
    ".png": "image/png",
    ".svg": "image/svg+xml",
}
_NOT_SERVED = {"api-page", "manual", "node_modules", "playground"}
_IMPORT = re.compile(r' from "(\.[\w./-]+\.js)";$', re.MULTILINE)
LATE_TEXTS = ("place-kinds", "records")
"""The tables of `pages.toml` that a page fetches when it needs them, in one language."""
_JSON = "application/json"
CACHE_FOREVER = "public, max-age=31536000, immutable"


class WebFiles:
    """The static files, read at startup and compressed on their first request."""

    def __init__(self) -> None:
        """Read the files. Files that are added later are not served."""
        self._files = {
            path.relative_to(FOLDER).as_posix(): path.read_bytes()
            for path in listings.below(FOLDER, "*")
            if path.suffix in TYPES and _NOT_SERVED.isdisjoint(path.relative_to(FOLDER).parts)
        } | {
            f"console/texts/{table}.{code}.json": json.dumps(texts[table]).encode()
            for code, texts in languages.read("pages").items()
            for table in LATE_TEXTS
        }
        digest = sha256()
        for name, content in self._files.items():
            digest.update(f"{name} {len(content)} ".encode() + content)
        self.version = digest.hexdigest()[:12]
        self._compress = cache(lambda name: gzip.compress(self._files[name], mtime=0))

    def address(self, name: str) -> str:
        """Return the URL of a file, which must exist."""
        assert name in self._files, name
        return f"/web/{self.version}/{name}"

    def modules(self, script: str) -> list[str]:
        """Return the URLs of a script and all its imports, so that browsers can preload them."""
        found = [script]
        for name in found:  # The list grows during the loop, so imports of imports are found too.
            imports = _IMPORT.findall(self._files[name].decode())
            found += sorted({urljoin(name, other) for other in imports} - set(found))
        return [self.address(name) for name in found]

    def of(self, folder: str) -> list[str]:
        """Return the URLs of all files in a folder."""
        return [self.address(name) for name in self._files if name.startswith(f"{folder}/")]

    def route(self) -> Route:
        """Return the Starlette route that serves the files."""
        return Route("/web/{version}/{name:path}", self._answer)

    async def _answer(self, request: Request) -> Response:
        name = request.path_params["name"]
        if name not in self._files:
            raise no_such_path()
        accepts_gzip = "gzip" in request.headers.get("accept-encoding", "")
        is_current = request.path_params["version"] == self.version
        headers = {
            "cache-control": CACHE_FOREVER if is_current else "no-store",
            "x-content-type-options": "nosniff",
            "vary": "accept-encoding",
            **({"content-encoding": "gzip"} if accepts_gzip else {}),
        }
        # Compress in a thread: the map library takes 50 ms, which would block other requests.
        content = (
            await asyncio.to_thread(self._compress, name) if accepts_gzip else self._files[name]
        )
        return Response(content, headers=headers, media_type=TYPES.get(Path(name).suffix, _JSON))


@cache
def web_files() -> WebFiles:
    """Return the process's only copy of the files."""
    return WebFiles()
