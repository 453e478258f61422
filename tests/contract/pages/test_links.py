"""Every URL that the platform sends out, or that its pages and manual name, exists."""

import re
import uuid
from collections.abc import Iterable
from pathlib import Path

import httpx
import pytest

from common.system.paths import REPOSITORY
from tests.support.served_town import Town

NO_PATH = "PGRST125"
"""The error code of an unknown path. A 404 for a missing person or report has another code."""
SQL = re.compile(r"public_url from core\.site as s\) \|\| '(/[^']+)'")
PYTHON = re.compile(r"(?:public_url|\{url)\}(/[^\"' ]+)")
SCRIPT = re.compile(r'\b(?:ask|call)\("(\w+)"')
STREAM = re.compile(r'"(live/[^"]+)"')
MANUAL = re.compile(r"(?:\$API|http://127\.0\.0\.1:18000)(/[^\s'\"`<>)\\|]*)")


def texts(folder: str, *endings: str) -> Iterable[str]:
    """Yield the text of the files with these endings in a folder of the repository."""
    for path in sorted(Path(REPOSITORY / folder).rglob("*")):
        if path.suffix in endings:
            yield path.read_text()


def handed_out() -> set[str]:
    """Return the paths in links that SQL builds and in URLs that our programs give to others."""
    sql = "".join(texts("sql/functions", ".sql"))
    python = "".join(text for folder in ("api", "ops", "worker") for text in texts(folder, ".py"))
    callbacks = re.findall(r'callback\("(\w+)"', python)
    found = {path.replace("{path}", name) for path in PYTHON.findall(python) for name in callbacks}
    # The URLs of crime portals and of providers are not ours.
    outside = [
        *texts("ops/loading/feeds", ".py"),
        (REPOSITORY / "ops/deployment/checklist/probes.py").read_text(),
    ]
    return found - set(PYTHON.findall("".join(outside))) | set(SQL.findall(sql))


def called_by_pages() -> set[str]:
    """Return the paths that the pages' scripts request."""
    found = set()
    for text in texts("web", ".js"):
        found.update(f"/rpc/{name}" for name in SCRIPT.findall(text))
        found.update(f"/{path}" for path in STREAM.findall(text))
    return found


def named_by_the_manual() -> set[str]:
    """Return the paths in the examples of the docs."""
    manual = "".join([(REPOSITORY / "README.md").read_text(), *texts("docs", ".md")])
    # Skip two kinds of example: the function that a tutorial creates itself, and a shell function
    # that takes its whole path as $1.
    created = re.findall(r"create or replace function api\.(\w+)", manual)
    skipped = ("/$1", *(f"/rpc/{name}?" for name in created))
    paths = {path for path in MANUAL.findall(manual) if not path.startswith(skipped)}
    return paths | set(re.findall(r"`(/\.well-known/jwks[^`]*)`", manual))


@pytest.mark.parametrize(
    ("collect", "known"),
    [
        (handed_out, {"/watch#", "/alert#", "/contact#", "/rpc/safe_routes"}),
        (called_by_pages, {"/rpc/alert_by_link", "/rpc/accept_contact"}),
        (named_by_the_manual, {"/rpc/safe_routes", "/.well-known/jwks.json", "/rpc/raise_sos"}),
    ],
)
def test_every_url_exists(town: Town, collect, known: set[str]) -> None:
    paths = collect()
    assert known <= paths, "the search has missed what it must find"
    missing = []
    for path in sorted(paths):
        # Fill placeholders with a function name or an id, and drop the fragment.
        asked = re.sub(r"\$1\b", "my_journeys", path.partition("#")[0])
        asked = re.sub(r"\$\w+|\{[^}]*\}", str(uuid.uuid4()), asked)
        answer = httpx.get(f"{town.api.url}{asked}")
        if function := re.match(r"/rpc/(\w+)", asked):
            # Look the function up in the database, because a request without its arguments returns
            # 404 even if the function exists.
            is_there = town.one("select to_regproc('api.' || %s) is not null", function[1])
        elif path.endswith("#"):
            is_there = answer.headers["content-type"].startswith("text/html")
        else:
            is_there = answer.status_code != 404 or answer.json()["code"] != NO_PATH
        if not is_there:
            missing.append(path)
    assert not missing
