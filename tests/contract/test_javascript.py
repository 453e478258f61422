"""JavaScript clients work with the API: postgrest-js, supabase-js and our own."""

import shutil
import uuid
from pathlib import Path

import pytest

from tests.support.answers import WALKER
from tests.support.node import install_client, node_modules, run
from tests.support.serving import Api, bearer

SCRIPTS = Path(__file__).parent / "javascript"


@pytest.fixture(scope="module")
def packages() -> Path:
    """Return the folder with the repository's locked Node packages."""
    return node_modules()


def token() -> str:
    return bearer(sub=WALKER)["Authorization"].removeprefix("Bearer ")


def test_postgrest_js_works(api: Api, packages: Path, tmp_path: Path) -> None:
    (tmp_path / "node_modules").symlink_to(packages)
    shutil.copy(SCRIPTS / "postgrest.mjs", tmp_path)
    run("node", "postgrest.mjs", api.url, token(), folder=tmp_path)


def test_supabase_js_works(api: Api, packages: Path, tmp_path: Path) -> None:
    (tmp_path / "node_modules").symlink_to(packages)
    shutil.copy(SCRIPTS / "supabase.mjs", tmp_path)
    person = bearer(sub=str(uuid.uuid4()))["Authorization"].removeprefix("Bearer ")
    run("node", "supabase.mjs", api.url, person, folder=tmp_path)


def test_our_client_works(city_api: Api, packages: Path, tmp_path: Path) -> None:
    """Build and pack the client, and use it in a type-checked app."""
    install_client(tmp_path)
    shutil.copy(SCRIPTS / "story.ts", tmp_path)
    options = ("--strict", "--target", "es2022", "--module", "nodenext", "--skipLibCheck")
    run(packages / ".bin" / "tsc", *options, "story.ts", folder=tmp_path)
    run("node", "story.js", city_api.url, token(), folder=tmp_path)
