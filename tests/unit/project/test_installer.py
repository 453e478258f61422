"""deploy/local/install.py installs from wherever pip would, with real uv and pip."""

import os
import signal
import socket
import subprocess
import sys
from hashlib import sha256
from http.server import BaseHTTPRequestHandler
from io import BytesIO
from zipfile import ZipFile

import pytest

from common.system.paths import REPOSITORY
from tests.support.http_server import respond, serve_http
from tests.support.ports import free_port

pytest.importorskip("uv", reason="pip has installed this environment")
WHEEL = "made_up-1-py3-none-any.whl"


def wheel(name="made_up"):
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        archive.writestr(f"{name}.py", "")
        archive.writestr(f"{name}-1.dist-info/RECORD", "")
        metadata = f"Metadata-Version: 2.1\nName: {name}\nVersion: 1\n"
        archive.writestr(f"{name}-1.dist-info/METADATA", metadata)
        description = "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
        archive.writestr(f"{name}-1.dist-info/WHEEL", description)
    return buffer.getvalue()


@pytest.fixture
def install(tmp_path):
    """Yield a function that installs from a mirror, which only pip's settings name."""
    content = wheel()

    class Mirror(BaseHTTPRequestHandler):
        def do_HEAD(self):
            respond(self, 200)

        def do_GET(self):
            if self.path.endswith(".whl"):
                respond(self, 200, content)
            else:
                page = f'<!doctype html><a href="{WHEEL}">{WHEEL}</a>'.encode()
                respond(self, 200, page, {"Content-Type": "text/html"})

    def run(settings, digest=None, more=""):
        (tmp_path / WHEEL).write_bytes(content)
        (tmp_path / "pip.conf").write_text(settings.format(url=url, folder=tmp_path))
        (tmp_path / "banned").write_text("made-up!=1")
        (tmp_path / "capped").write_text("made-up<2")
        digest = digest or sha256(content).hexdigest()
        (tmp_path / "lock").write_text(f"made-up==1 --hash=sha256:{digest}\n{more}")
        script = REPOSITORY / "deploy/local/install.py"
        command = [sys.executable, script, "-r", "lock", "--target", "site"]
        variables = {"PATH": os.environ["PATH"], "HOME": tmp_path, "PIP_CONFIG_FILE": "pip.conf"}
        # Whatever goes round the mirror meets a closed port, and not the public index.
        variables["HTTPS_PROXY"] = f"http://127.0.0.1:{free_port()}"
        subprocess.run(command, cwd=tmp_path, env=variables, check=False)
        record = tmp_path / "site/made_up-1.dist-info/INSTALLER"
        return record.read_text().strip() if record.exists() else None

    with serve_http(Mirror) as url:
        yield run


@pytest.mark.parametrize(
    ("settings", "installer"),
    [
        ("[global]\nindex-url = {url}/simple", "uv"),
        ("[install]\nindex-url = http://mirror.invalid/simple\nproxy = {url}", "uv"),
        ("[global]\nno-index = true\nfind-links = {folder}", "pip"),
        ("[global]\nindex-url = {url}/simple\nquiet = 1", "uv"),
        ("[global]\nindex-url = {url}/simple\n[install]\nindex-url =", "uv"),
        ("[global]\npypi-url = {url}/simple", "pip"),
        ("[global]\nindex-url = {url}/simple\nno-cache-dir = true", "pip"),
        ("[global]\nindex-url = {url}/simple\nconstraint = {folder}/banned", None),
        ("[global]\nindex-url = {url}/simple\nconstraint = {folder}/capped", "uv"),
    ],
)
def test_the_packages_come_from_where_pip_would_get_them(install, settings, installer):
    assert install(settings) == installer


def test_a_file_without_the_locked_hash_is_not_installed(install):
    assert install("[global]\nindex-url = {url}/simple", "0" * 64) is None


def test_a_package_without_a_hash_is_not_installed(install, tmp_path):
    other = tmp_path / WHEEL.replace("made_up", "other")
    other.write_bytes(wheel("other"))
    assert install("[global]\nindex-url = {url}/simple", more=other) is None


def test_ctrl_c_during_a_download_prints_no_traceback(tmp_path):
    with socket.create_server(("127.0.0.1", free_port())) as mirror:
        mirror.settimeout(60)
        index = f"http://127.0.0.1:{mirror.getsockname()[1]}/simple"
        installer = subprocess.Popen(
            [sys.executable, REPOSITORY / "deploy/local/install.py", "made-up", "--target", "site"],
            cwd=tmp_path,
            env={"HOME": tmp_path, "PIP_CONFIG_FILE": os.devnull, "PIP_INDEX_URL": index},
            stderr=subprocess.PIPE,
            start_new_session=True,
            # A shell makes its background jobs ignore the signal, and children inherit that.
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
        )
        with mirror.accept()[0]:
            os.killpg(installer.pid, signal.SIGINT)
            assert b"Traceback" not in installer.communicate()[1]
    assert installer.returncode != 0
