"""Follows the Dockerfile's own steps on a bare Debian (`make test-machines ONLY=container`).

No container engine is involved: a chroot stands for the image, and namespaces for the container.
`.ci/container` runs the real image.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from string import Template

import psutil
import pytest

from common.system.paths import REPOSITORY
from tests.matrix.chroot import Chroot, chroot, mirror
from tests.support.source_files import source_files
from tests.support.waiting import wait_for

pytestmark = pytest.mark.machines
TRUSTED = Path("etc/ssl/certs/ca-certificates.crt")


@dataclass
class Image:
    system: Chroot
    variables: dict = field(default_factory=lambda: {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"})
    arguments: dict = field(default_factory=dict)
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

    def follow(self, instruction, rest):
        match instruction:
            case "FROM" | "VOLUME" | "EXPOSE":
                pass
            case "ARG":
                name, _, default = rest.partition("=")
                if value := self.arguments.get(name) or default:
                    self.arguments[name] = value
            case "ENV":
                pairs = (word.split("=", 1) for word in shlex.split(rest))
                self.variables |= {k: Template(v).substitute(self.variables) for k, v in pairs}
            case "WORKDIR":
                self.folder = rest
                self.path(".").mkdir(parents=True)
            case "COPY":
                source, target = rest.split()
                for name in context():
                    if source in (".", name):
                        copy = self.path(target) / (name if source == "." else Path(name).name)
                        copy.parent.mkdir(parents=True, exist_ok=True)
                        shutil.copy(REPOSITORY / name, copy)
            case "RUN":
                self.system.run(*self.inside("sh", "-c", rest, **self.arguments))
            case "USER":
                self.user = rest
            case "ENTRYPOINT" | "CMD":
                self.start += json.loads(rest)
            case _:
                pytest.fail(f"This test does not know the instruction {instruction}.")


def context():
    """Return the files that .dockerignore admits."""
    return source_files(*re.findall(r"(?m)^!(.+)", (REPOSITORY / ".dockerignore").read_text()))


@pytest.fixture(scope="module")
def image():
    if os.geteuid() != 0:
        pytest.skip("a chroot, which only root can make")
    with chroot("bookworm") as system:
        system.unpack("bookworm", mirror())
        # This machine may be behind a proxy that inspects TLS.
        shutil.copy("/" / TRUSTED, system.root / "proxy.crt")
        image = Image(system, arguments={"PIP_CERT": "/proxy.crt"})
        text = (REPOSITORY / "Dockerfile").read_text().replace("\\\n", "")
        for instruction, rest in re.findall(r"(?m)^([A-Z]+) (.*)", text):
            image.follow(instruction, rest)
        yield image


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
