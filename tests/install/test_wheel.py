"""The wheel: what it contains, and that it plans a walk when installed outside the checkout.

All other tests use an editable install, which finds files that the wheel lacks.
"""

import os
import re
import shutil
import subprocess
import sys
import sysconfig
import venv
from fnmatch import fnmatch
from pathlib import Path
from zipfile import ZipFile

import httpx
import pytest

from common.system.paths import REPOSITORY
from tests.install.conftest import Provider
from tests.support import named_town
from tests.support.npm_registry import npm_registry
from tests.support.ports import free_port
from tests.support.postgres import RUN_FOLDER
from tests.support.shadowing import write_shadowing_packages
from tests.support.source_files import source_files

PIP = (sys.executable, "-m", "pip", "--isolated", "--disable-pip-version-check")
PACKAGES = ("api/*", "common/*", "ops/*", "routing/*", "worker/*")
CLIENT = "clients/python/saferoute_client/*"
DATA = (
    *("sql/*.sql", "migrations/*.sql", "languages/*", "web/*"),
    *("deploy/*", "docs/*", "requirements/*.lock"),
)
DOWNLOADED = {
    "maplibre-gl": "maplibre-gl.mjs maplibre-gl-worker.mjs maplibre-gl.css LICENSE.txt"
    " integrity.txt",
    "uqr": "uqr.mjs LICENSE integrity.txt",
    "scalar": "failure.txt",
}
LEFTOVERS = (
    "node_modules/left/over.py",
    "web/lint/node_modules/left/over.js",
    "web/__pycache__/pictures.cpython-311.pyc",
    "ops/__pycache__/command.cpython-311.pyc",
    ".local/saferoute.env",
)
"""Files that a used clone may contain, and that must not get into the wheel."""


def run(*command: str | Path, cwd: Path, env: dict[str, str] | None = None) -> str:
    """Run a command that must succeed, and return its output."""
    done = subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def sources() -> list[str]:
    return source_files()


@pytest.fixture(scope="module")
def wheel(sources: list[str], tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Build the wheel with a registry on this machine, which lacks the viewer.

    It is built from a copy, because setuptools would add whatever an earlier build has left in the
    checkout's `build` and `*.egg-info` folders.
    """
    clone = tmp_path_factory.mktemp("clone")
    for name in (*sources, *LEFTOVERS):
        (clone / name).parent.mkdir(parents=True, exist_ok=True)
    for name in sources:
        shutil.copy(REPOSITORY / name, clone / name)
    for name in LEFTOVERS:
        (clone / name).touch()
    folder = tmp_path_factory.mktemp("wheel")
    offline = ("--no-deps", "--no-index", "--no-build-isolation", "--check-build-dependencies")
    with npm_registry() as registry:
        registry.publish("1.0.0", clone / "web" / "vendor")
        del registry.responses["/npm/@scalar/api-reference/-/api-reference-1.0.0.tgz"]
        settings = {"npm_config_registry": registry.url, "npm_config_userconfig": os.devnull}
        run(*PIP, "wheel", *offline, clone, cwd=folder, env=os.environ | settings)
    shutil.rmtree(clone)
    (built,) = folder.glob("*.whl")
    return built


def install(wheel: Path, folder: Path) -> Path:
    """Install the wheel into a new virtual environment, and return its `bin` folder."""
    venv.create(folder, symlinks=True)
    offline = ("--no-deps", "--no-index", "--no-compile")
    run(*PIP, "--python", folder / "bin" / "python", "install", *offline, wheel, cwd=folder)
    # Reuse this environment's dependencies. Python does not read the .pth files of a folder that is
    # added in this way, so the editable install of the checkout stays invisible.
    (packages,) = folder.glob("lib/python*/site-packages")
    (packages / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    return folder / "bin"


def test_the_wheel_has_all_code_and_data_and_nothing_else(wheel: Path, sources: list[str]) -> None:
    def matching(*patterns: str) -> list[str]:
        return [name for name in sources if any(fnmatch(name, pattern) for pattern in patterns)]

    expected = {
        *matching(*PACKAGES),
        *(name.removeprefix("clients/python/") for name in matching(CLIENT)),
        *(f"saferoute_files/{name}" for name in matching(*DATA)),
        *(
            f"saferoute_files/web/vendor/{folder}/{name}"
            for folder, names in DOWNLOADED.items()
            for name in names.split()
        ),
    }
    with ZipFile(wheel) as archive:
        assert {name for name in archive.namelist() if ".dist-info/" not in name} == expected


def test_the_installed_wheel_plans_a_walk(wheel: Path, provider: Provider, tmp_path: Path) -> None:
    programs = install(wheel, tmp_path / "venv")
    saferoute, server, port = programs / "saferoute", provider.superuser, free_port()
    environment = {
        "PATH": os.environ["PATH"],
        RUN_FOLDER: os.environ[RUN_FOLDER],  # If this run is killed, the next one stops the API.
        "SAFEROUTE_ENV_FILE": str(provider.file),
        "SAFEROUTE_API_PORT": str(port),
        "SAFEROUTE_ADMIN_PORT": str(free_port()),
    }
    servers = {
        "SAFEROUTE_ADMIN_URL": provider.url(user=server.user, password=server.password),
        "SAFEROUTE_REDIS_URL": provider.redis_url,
    }
    where = (
        "import saferoute_client as c, common.system.paths as p; print(c.__file__); print(p.FILES)"
    )
    for path in run(programs / "python", "-c", where, cwd=tmp_path, env=environment).splitlines():
        assert Path(path).is_relative_to(tmp_path)

    write_shadowing_packages(tmp_path)
    run(saferoute, "install", cwd=tmp_path, env=environment | servers)
    town = named_town.write(tmp_path)
    run(saferoute, "import", "osm", town, "--city", "Town", cwd=tmp_path, env=environment)

    url = f"http://127.0.0.1:{port}"
    trip = {"from_lon": -77.034, "from_lat": 38.903, "to_lon": -77.027, "to_lat": 38.903}
    with subprocess.Popen(
        [saferoute, "run", "api"], cwd=tmp_path, env=environment, stdout=subprocess.PIPE, text=True
    ) as api:
        try:
            assert api.stdout is not None
            assert api.stdout.readline() == f"listening on {url}\n"
            answer = httpx.post(f"{url}/rpc/safe_routes", json=trip)
            assert answer.is_success, answer.text
            assert answer.json()["features"][0]["properties"]["length_m"] == pytest.approx(
                607, 0.05
            )
            assert httpx.get(f"{url}/walk").is_success
            assert httpx.get(f"{url}/web/0/vendor/maplibre-gl/maplibre-gl.mjs").text == "1.0.0"
            assert "has not downloaded the viewer" in httpx.get(f"{url}/docs").text
            assert "App developer" in httpx.get(f"{url}/manual/").text
        finally:
            api.kill()

    checked = subprocess.run(
        [saferoute, "check"], cwd=tmp_path, env=environment, capture_output=True, text=True
    )
    assert re.search("api-reference is missing.* status 404", " ".join(checked.stdout.split()))
