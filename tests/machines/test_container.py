"""Follows the Dockerfile's own steps on a bare Debian (`make test-machines ONLY=container`).

No container engine is involved: a chroot stands for the image, and namespaces for the container.
`.ci/container` runs the real image.
"""

import json
import os
import re
import shlex
import shutil
import ssl
import subprocess
from base64 import b64encode
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from secrets import token_hex
from string import Template
from threading import Thread
from typing import ClassVar

import psutil
import pytest

from common.system.paths import REPOSITORY
from tests.matrix.chroot import Chroot, chroot, mirror
from tests.support.certificates import write_certificate
from tests.support.source_files import source_files
from tests.support.waiting import wait_for

pytestmark = pytest.mark.machines
PASSWORD = token_hex()
LOGIN = f"builder:{PASSWORD}"
REGISTRIES = {"pypi": "https://pypi.org", "npm": "https://registry.npmjs.org"}


@dataclass
class Image:
    """One stage of the build."""

    system: Chroot
    variables: dict = field(
        default_factory=lambda: {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
    )
    arguments: dict = field(default_factory=dict)
    """The build arguments that the stage has declared, which an engine records in its history."""
    folder: str = "/"
    user: str = "0:0"
    start: list = field(default_factory=list)

    def inside(self, *command, **variables):
        """Return the words that run a command as the image's user, in its folder."""
        user, group = self.user.split(":")
        settings = (f"{name}={value}" for name, value in (variables | self.variables).items())
        switch = ("setpriv", f"--reuid={user}", f"--regid={group}", "--clear-groups")
        return [*switch, "env", "-i", f"--chdir={self.folder}", *settings, *command]

    def path(self, name):
        return self.system.root / Path(self.folder, name).relative_to("/")

    def copied(self, name: str) -> Image:
        """Return a new stage that begins as a copy of this one."""
        root = self.system.root.with_name(name)
        subprocess.run(["cp", "--archive", self.system.root, root], check=True)
        system = replace(self.system, root=root)
        return replace(self, system=system, arguments=dict(self.arguments))


@dataclass
class Build:
    """Follows a Dockerfile's instructions. `image` is the stage that is being built."""

    image: Image
    context: Path
    given: dict[str, str]
    """The values of `--build-arg`."""
    stages: dict[str, Image] = field(default_factory=dict)

    def follow(self, instruction: str, rest: str) -> None:
        image = self.image
        match instruction:
            case "VOLUME" | "EXPOSE":
                pass
            case "FROM":
                base, _, name = rest.partition(" AS ")
                if base in self.stages:
                    self.image = self.stages[base].copied(name or "image")
                self.stages[name] = self.image
            case "ARG":
                name, _, default = rest.partition("=")
                if value := self.given.get(name) or default:
                    image.arguments[name] = value
            case "ENV":
                pairs = (word.split("=", 1) for word in shlex.split(rest))
                known = image.arguments | image.variables
                image.variables = image.variables | {
                    name: Template(value).substitute(known) for name, value in pairs
                }
            case "WORKDIR":
                image.folder = rest
                image.path(".").mkdir(parents=True, exist_ok=True)
            case "COPY":
                self.copy(*rest.split())
            case "RUN":
                image.system.run(*image.inside("sh", "-c", rest, **image.arguments))
            case "USER":
                image.user = rest
            case "ENTRYPOINT" | "CMD":
                image.start = image.start + json.loads(rest)
            case _:
                pytest.fail(f"This test does not know the instruction {instruction}.")

    def copy(self, *words: str) -> None:
        """Copy a file, or the contents of a folder, into a folder. Modes are kept."""
        *options, name, target = words
        source = self.context / name
        if options:
            source = self.stages[options[0].removeprefix("--from=")].path(name)
        files = source.iterdir() if source.is_dir() else [source]
        folder = self.image.path(target)
        folder.mkdir(parents=True, exist_ok=True)
        subprocess.run(["cp", "--archive", *files, folder], check=True)


class Mirror(BaseHTTPRequestHandler):
    """Demands a login, and then redirects to the real registry."""

    asked: ClassVar[set[str]] = set()

    def do_GET(self) -> None:
        _, registry, path = self.path.split("/", 2)
        if self.headers["Authorization"] == f"Basic {b64encode(LOGIN.encode()).decode()}":
            self.asked.add(path)
            self.send_response(302)
            self.send_header("Location", f"{REGISTRIES[registry]}/{path}")
        else:
            self.send_response(401)
        self.send_header("Content-Length", "0")
        self.end_headers()


@pytest.fixture(scope="module")
def certificate(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_certificate(tmp_path_factory.mktemp("certificate"), "localhost")


@pytest.fixture(scope="module")
def mirrors(certificate: Path) -> Iterator[dict[str, str]]:
    """Serve a mirror with a private certificate, and yield the build arguments that name it."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate / "fullchain.pem", certificate / "privkey.pem")
    with ThreadingHTTPServer(("127.0.0.1", 0), Mirror) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, daemon=True).start()
        address = f"https://{LOGIN}@localhost:{server.server_port}"
        yield {"PIP_INDEX_URL": f"{address}/pypi/simple", "NPM_CONFIG_REGISTRY": f"{address}/npm"}
        server.shutdown()


@pytest.fixture(scope="module")
def context(certificate: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the files that .dockerignore admits, as in a clone with a umask of 027."""
    folder = tmp_path_factory.mktemp("context")
    admitted = re.findall(r"(?m)^!(.+)", (REPOSITORY / ".dockerignore").read_text())
    for name in source_files(*admitted):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(REPOSITORY / name, folder / name)
    trusted = folder / "deploy/proxy-certificates"
    shutil.copy(certificate / "fullchain.pem", trusted / "mirror.crt")
    # This machine may itself be behind a proxy that inspects TLS.
    for authority in Path("/usr/local/share/ca-certificates").rglob("*.crt"):
        shutil.copy(authority, trusted)
    subprocess.run(["chmod", "-R", "g-w,o=", folder], check=True)
    return folder


@pytest.fixture(scope="module")
def image(context: Path, mirrors: dict[str, str]) -> Iterator[Image]:
    if os.geteuid() != 0:
        pytest.skip("a chroot, which only root can make")
    with chroot("bookworm") as system:
        system.unpack("bookworm", mirror())
        (system.root / "etc/hosts").write_text("127.0.0.1 localhost\n")  # as an engine does
        # Over HTTPS, apt too needs a proxy's certificate. Other mirrors may not offer HTTPS.
        sources = system.root / "etc/apt/sources.list"
        sources.write_text(sources.read_text().replace("http://deb.debian", "https://deb.debian"))
        build = Build(Image(system), context, mirrors)
        text = (REPOSITORY / "Dockerfile").read_text().replace("\\\n", "")
        for instruction, rest in re.findall(r"(?m)^([A-Z]+) (.*)", text):
            build.follow(instruction, rest)
        yield build.image


def test_the_build_uses_the_mirror_and_the_image_does_not_keep_its_password(image: Image) -> None:
    assert {"simple/psycopg/", "simple/setuptools/"} <= Mirror.asked
    assert any(path.startswith("maplibre-gl/") for path in Mirror.asked)
    assert PASSWORD not in str([image.arguments, image.variables])
    search = ["grep", "--recursive", "--files-with-matches", PASSWORD, image.system.root]
    assert subprocess.run(search, capture_output=True, text=True, check=False).stdout == ""


@pytest.fixture(scope="module")
def container(image, tmp_path_factory):
    """Start the image without a network, and yield a function that runs a command in it."""
    log = tmp_path_factory.mktemp("container") / "log"
    image.path("/dev/shm").mkdir(exist_ok=True)
    image.path("/dev/shm").chmod(0o1777)
    loopback = ("unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "-")
    command = [*loopback, *image.system.command(*image.inside(*image.start))]
    with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output) as engine:
        try:
            wait_for(
                lambda: "to play a walk" in log.read_text() or engine.poll() is not None,
                f"the first start, whose log is {log}",
                400,
            )
            assert engine.poll() is None, log.read_text()
            (first,) = psutil.Process(engine.pid).children()
            enter = ("nsenter", f"--target={first.pid}", "--all", "--root", "--wd")
            yield lambda *words: subprocess.check_output([*enter, *image.inside(*words)], text=True)
        finally:
            for child in psutil.Process(engine.pid).children():
                child.kill()


def test_after_its_first_start_a_walk_is_watched_and_its_sos_delivered(container):
    assert container("id", "-u") == "990\n"
    assert "gateway" in container("saferoute", "stack", "status")  # Compose's health check
    said = container("saferoute", "demo", "walk")
    assert "Sam saw 24 of 24 positions live" in said
    assert "/watch#" in said


def test_it_has_the_map_and_what_imports_of_gis_files_need(container):
    script = "import pyogrio, pyproj, common.browser_libraries as b; print(b.problems())"
    assert container("python", "-c", script) == "[]\n"
