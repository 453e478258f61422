"""An npm registry on this machine, with made-up versions of the browser libraries."""

import json
import tarfile
from base64 import b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from hashlib import sha512
from http.server import BaseHTTPRequestHandler
from io import BytesIO
from pathlib import Path

from common.browser_libraries import LIBRARIES
from tests.support.http_server import respond, serve_http


@dataclass
class Registry:
    url: str = ""
    responses: dict[str, tuple] = field(default_factory=dict)
    """The status, body and headers for each path."""
    logins: dict[str, str | None] = field(default_factory=dict)
    """The Authorization header of each path that was requested."""

    hiccups: list[tuple] = field(default_factory=list)
    """Responses that the next requests get instead of their own."""

    def publish(self, version: str, vendor: Path) -> None:
        """Offer every library in this version, and lock it. Each file contains the version."""
        packages = {}
        for library in LIBRARIES:
            buffer = BytesIO()
            with tarfile.open(fileobj=buffer, mode="w:gz") as archive:
                for path in (*library.files.values(), "unused.js"):
                    member = tarfile.TarInfo(f"package/{path}")
                    member.size = len(version)
                    archive.addfile(member, BytesIO(version.encode()))
            name, body = library.package, buffer.getvalue()
            self.responses[f"/npm/{name}/-/{name.split('/')[-1]}-{version}.tgz"] = (200, body)
            integrity = f"sha512-{b64encode(sha512(body).digest()).decode()}"
            packages[f"node_modules/{name}"] = {"version": version, "integrity": integrity}
        (vendor / "package-lock.json").write_text(json.dumps({"packages": packages}))


@contextmanager
def npm_registry() -> Iterator[Registry]:
    registry = Registry()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            registry.logins[self.path] = self.headers["Authorization"]
            usual = registry.responses.get(self.path, (404,))
            respond(self, *(registry.hiccups.pop(0) if registry.hiccups else usual))

    with serve_http(Handler) as url:
        registry.url = f"{url}/npm/"
        yield registry
