"""Fixtures: the manual's route, with the built site and without it."""

import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Thread

import httpx
import pytest
import uvicorn
from starlette.applications import Starlette

from api.endpoints.pages.manual import manual
from common.manual import SITE, STAMP
from common.system.paths import REPOSITORY
from tests.support.ports import free_port


@contextmanager
def served(folder: Path) -> Iterator[httpx.Client]:
    app, port = Starlette(routes=[manual(folder)]), free_port()
    server = uvicorn.Server(uvicorn.Config(app, log_config=None, ws="none", access_log=False))
    url = f"http://127.0.0.1:{port}/manual/"
    with socket.create_server(("127.0.0.1", port)) as listener:
        thread = Thread(target=server.run, args=([listener],), daemon=True)
        thread.start()
        with httpx.Client(base_url=url, follow_redirects=True) as client:
            yield client
        server.should_exit = True
        thread.join()


@pytest.fixture(scope="package")
def site() -> Iterator[httpx.Client]:
    subprocess.run(
        ["make", "-s", (SITE / STAMP).relative_to(REPOSITORY)], cwd=REPOSITORY, check=True
    )
    with served(SITE) as client:
        yield client


@pytest.fixture(scope="package")
def plain(tmp_path_factory: pytest.TempPathFactory) -> Iterator[httpx.Client]:
    """The manual of a host whose site was built before an upgrade, and must not be served."""
    folder = tmp_path_factory.mktemp("site")
    (folder / STAMP).write_text("the digest of other pages")
    (folder / "index.html").write_text("Outdated")
    with served(folder) as client:
        yield client
