"""A single-server installation in its own folder, which keeps its data between runs."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from threading import Event

import psycopg

from bench.harness.processes import SAFEROUTE
from bench.harness.profile import process_ports
from common.settings import settings
from common.system.paths import REPOSITORY
from ops.deployment.local import environment
from ops.deployment.local.profile import Profile, find_profile
from ops.plan import usage
from tests.fixtures.stand_ins import WITHOUT_RATES, StandIns
from tests.support.certificates import write_certificate
from tests.support.ports import free_port
from tests.support.threads import in_background

FOLDER = Path("/var/tmp/saferoute-capacity")
_ISOLATED = "CAPACITY_ISOLATED_PID"
_EXAMINED = "update core.last_backup set examined_at = %s::timestamptz"
_POSTPONING_S = 20


def isolate() -> None:
    """Restart this program in a network namespace that has only a loopback interface.

    A server with a certificate listens on every interface, and this one's passwords are public.
    """
    if os.environ.get(_ISOLATED) != str(os.getpid()):
        if os.geteuid() != 0:
            raise SystemExit("run this benchmark as root: it creates a network namespace")
        os.environ[_ISOLATED] = str(os.getpid())
        os.execvp("unshare", ["unshare", "--net", *sys.orig_argv])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


@dataclass(frozen=True)
class OneServer:
    """A public server with a self-signed certificate.

    Because SAFEROUTE_ENV_FILE points to its settings, the set-up creates no system user and no
    systemd unit.
    """

    folder: Path = FOLDER

    def __post_init__(self) -> None:
        """Make this process, and every command that it starts, use the server's settings."""
        os.environ["SAFEROUTE_ENV_FILE"] = str(self._settings_file)
        settings.cache_clear()

    @property
    def _settings_file(self) -> Path:
        return self.folder / "state" / "saferoute.env"

    @cached_property
    def profile(self) -> Profile:
        """The server's programs and ports."""
        return find_profile()

    @cached_property
    def port(self) -> int:
        """The port on which the gateway serves HTTPS."""
        return int(self._port("PUBLIC_URL"))

    def saferoute(self, *words: str | Path, **variables: str) -> None:
        """Run a command, and show its output only if it fails."""
        done = subprocess.run(
            [*SAFEROUTE, *words],
            cwd=REPOSITORY,
            env=os.environ | variables | {"PYTHONPATH": str(REPOSITORY)},
            capture_output=True,
            text=True,
        )
        if done.returncode:
            raise RuntimeError(f"saferoute {words[0]} failed:\n{done.stdout}{done.stderr}")

    def connect(self) -> psycopg.Connection:
        """Connect to the database as the superuser, in autocommit."""
        return usage.connect(self.profile)

    def create(self) -> None:
        """Set up an empty server on free ports, and stop it."""
        self.folder.mkdir(parents=True, exist_ok=True)
        self.folder.chmod(0o755)
        providers = StandIns().settings
        del providers["SAFEROUTE_LOOPBACK_ENDPOINTS"]
        database = f"127.0.0.1:{free_port()}"
        ports = process_ports() | {
            "SAFEROUTE_DATABASE_HOSTS": database,
            "SAFEROUTE_ANALYST_ADDRESS": database,
            "SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}",
        }
        public = ("--public", f"https://localhost:{free_port()}", "--behind-proxy", "127.0.0.1")
        try:
            self.saferoute("stack", "up", *public, **providers, **ports)
        finally:
            self.saferoute("stack", "down")
        settings.cache_clear()

    @contextmanager
    def running(self) -> Iterator[subprocess.Popen[bytes]]:
        """Run the whole server, after migrating its database if the code is newer.

        Yield the process of the SMS provider's stand-in.
        """
        ports = ("--port", self._port("TWILIO_URL"), "--smtp-port", self._port("SMTP_URL"))
        command = [sys.executable, "-m", "tests.fixtures", *ports]
        folder = write_certificate(self.folder / "certificate", "localhost")
        # The self-test and the provider's receipts go to the public address.
        trust = {"SSL_CERT_FILE": str(folder / "fullchain.pem")}
        with subprocess.Popen(
            command, cwd=REPOSITORY, env=os.environ | trust, stdout=subprocess.DEVNULL
        ) as provider:
            try:
                self.saferoute("stack", "up", "--certificate", folder, **trust)
                with self.connect() as db:
                    db.execute(WITHOUT_RATES)
                with self._backups_unexamined():
                    yield provider
            finally:
                self.saferoute("stack", "down")
                provider.terminate()

    @contextmanager
    def _backups_unexamined(self) -> Iterator[None]:
        """Keep the server from examining its backups, by noting that it has just done so.

        The data were loaded without a WAL archive. If the server noticed that gap, it would make a
        backup of ten minutes during the first steps.
        """
        stop = Event()

        def postpone() -> None:
            with self.connect() as db:
                db.execute(_EXAMINED, ["now"])
                while not stop.wait(_POSTPONING_S):
                    db.execute(_EXAMINED, ["now"])
                db.execute(_EXAMINED, [None])  # The next start then has five minutes.

        with in_background([postpone], stop):
            yield

    @property
    def provider_url(self) -> str:
        """The address of the stand-in for the SMS provider."""
        return f"http://127.0.0.1:{self._port('TWILIO_URL')}"

    def _port(self, setting: str) -> str:
        return environment.read(self._settings_file)[f"SAFEROUTE_{setting}"].rpartition(":")[2]
