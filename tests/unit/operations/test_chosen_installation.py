"""Tests how a command chooses which installation (platform) to act on if a machine has several.

Each installation has its own signing key, so the output of `keys list` shows which one was chosen.
"""

import json
import os
import pty
import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from typer.main import get_command

from common import languages
from common.security import signing_keys
from common.settings import settings
from common.system.paths import REPOSITORY
from ops.cli.subcommands import OWN, READS
from ops.command import app, main
from ops.deployment import cluster_state, target
from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import inventory
from ops.servers import supervision
from tests.support.command import saferoute_here
from tests.support.forked import Forked

SERVERS = {
    "local": "127.0.0.1:15432,127.0.0.1:15433",
    "cluster": "10.77.0.11:15432,10.77.0.12:15432,10.77.0.13:15432",
    "host": "10.99.0.11:15432,10.99.0.12:15432,10.99.0.13:15432",
}


@dataclass
class Machine:
    """A simulated machine with a clone of the repository.

    `files` maps each kind of platform to the path of its settings file.
    """

    folder: Path
    files: dict[str, Path] = field(default_factory=dict)

    def has(self, *kinds: str) -> None:
        """Create the files of these kinds of platform."""
        for kind in kinds:
            self.write(kind, self.files[kind])
        if "cluster" in kinds:
            (self.files["cluster"].parent / "shared").mkdir(exist_ok=True)
        if "host" in kinds:
            hosts = inventory.DEFAULT.read_text().replace("10.77.", "10.99.")
            target.INVENTORY.write_text(hosts)

    def write(self, kind: str, file: Path) -> None:
        keys = self.folder / f"keys-{kind}"
        signing_keys.add(keys)
        file.parent.mkdir(parents=True, exist_ok=True)
        more = "SAFEROUTE_SERVERS='/nowhere'\n" if kind == "local" else ""
        file.write_text(
            f"SAFEROUTE_DATABASE_HOSTS='{SERVERS[kind]}'\n"
            f"SAFEROUTE_OWNER_PASSWORD='of-{kind}'\n"
            f"SAFEROUTE_SIGNING_KEYS_DIRECTORY='{keys}'\n{more}"
        )

    def key(self, kind: str) -> list[str]:
        return [key.kid for key in signing_keys.read(self.folder / f"keys-{kind}")]

    def run(self, *words: object, **environment: str) -> subprocess.CompletedProcess[str]:
        """Run `saferoute` with these SAFEROUTE_ variables and no others."""
        unset = dict.fromkeys(name for name in os.environ if name.startswith("SAFEROUTE_"))
        return saferoute_here(*words, **{**unset, "SAFEROUTE_ENV_FILE": None, **environment})

    def listed(self, *words: object, **environment: str) -> list[str]:
        """Return the key ids that `keys list` prints, and assert that it prints no warning."""
        done = self.run(*words, "keys", "list", "--json", **environment)
        assert (done.returncode, done.stderr) == (0, "")
        return [key["kid"] for key in json.loads(done.stdout)]


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Machine]:
    monkeypatch.delenv("SAFEROUTE_ENV_FILE", raising=False)
    monkeypatch.setattr("common.settings.STATE", tmp_path / "clone" / ".local")
    monkeypatch.setattr(target, "INVENTORY", tmp_path / "etc" / "inventory.toml")
    monkeypatch.setattr(clusters, "SYSTEM_STATE", tmp_path / "var")
    # Keep the servers' data folder inside the clone. By default it would be moved elsewhere,
    # because PostgreSQL's user cannot enter pytest's temporary folders.
    monkeypatch.setattr(clusters, "servers_folder", lambda folder: folder / "servers")
    yield Machine(
        tmp_path,
        {
            "local": tmp_path / "clone" / ".local" / "saferoute.env",
            "cluster": clusters.of(inventory.DEFAULT).settings_file,
            "host": tmp_path / "etc" / "saferoute.env",
        },
    )
    settings.cache_clear()


@pytest.mark.parametrize("kind", list(SERVERS))
def test_a_machines_only_platform_is_chosen_automatically(machine: Machine, kind: str) -> None:
    machine.has(kind)
    assert machine.listed() == machine.key(kind)
    assert machine.run("keys", "rotate").returncode == 0
    assert len(machine.key(kind)) == 2


def test_with_several_platforms_a_command_that_changes_data_must_name_one(machine: Machine) -> None:
    machine.has("local", "cluster")
    refused = machine.run("keys", "rotate")
    assert (refused.returncode, refused.stdout) == (2, "")
    assert refused.stderr == (
        "saferoute: This machine has the local profile and the simulated cluster, so nothing was "
        "changed. Choose one with --on local or --on cluster right after `saferoute`.\n"
    )
    assert [len(machine.key(kind)) for kind in ("local", "cluster")] == [1, 1]
    assert machine.run("--on", "cluster", "keys", "rotate").returncode == 0
    assert [len(machine.key(kind)) for kind in ("local", "cluster")] == [1, 2]


def test_a_read_only_command_uses_the_first_platform_and_says_so(machine: Machine) -> None:
    machine.has("local", "cluster", "host")
    done = machine.run("keys", "list", "--json")
    assert [key["kid"] for key in json.loads(done.stdout)] == machine.key("local")
    assert done.stderr == (
        f"Acting on the local profile ({machine.files['local']}); for the simulated cluster and "
        "the cluster of this host: --on cluster or --on host\n"
    )


@pytest.mark.parametrize("kind", list(SERVERS))
def test_the_on_option_overrides_the_environment_variables(machine: Machine, kind: str) -> None:
    machine.has(*SERVERS)
    machine.write("host", other := machine.folder / "other.env")
    shell = {
        "SAFEROUTE_ENV_FILE": str(other),
        "SAFEROUTE_DATABASE_HOSTS": "192.0.2.1:5432",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(machine.folder / "keys-of-nobody"),
    }
    assert machine.listed("--on", kind, **shell) == machine.key(kind)
    assert machine.listed("--on", machine.files[kind], **shell) == machine.key(kind)


def test_env_file_chooses_among_several_platforms(machine: Machine) -> None:
    machine.has("local", "cluster")
    file = {"SAFEROUTE_ENV_FILE": str(machine.files["cluster"])}
    assert machine.listed(**file) == machine.key("cluster")
    assert machine.run("keys", "rotate", **file).returncode == 0


def test_env_file_overrides_the_variables_of_another_platform(machine: Machine) -> None:
    machine.has("local", "host")
    file = {"SAFEROUTE_ENV_FILE": str(machine.files["local"])}
    changed = {"SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(machine.folder / "keys-host")}
    sourced = {
        "SAFEROUTE_DATABASE_HOSTS": SERVERS["host"],
        "SAFEROUTE_OWNER_PASSWORD": "of-host",
    }
    assert machine.listed(**file, **changed, **sourced) == machine.key("local")
    # SAFEROUTE_SIGNING_KEYS_DIRECTORY alone does not identify another installation, so it overrides
    # the value in the settings file as usual.
    assert machine.listed(**file, **changed) == machine.key("host")


def test_the_environment_of_a_systemd_unit_selects_its_platform(machine: Machine) -> None:
    machine.has("cluster", "host")
    unit = {
        "SAFEROUTE_DATABASE_HOSTS": SERVERS["host"],
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(machine.folder / "keys-host"),
    }
    assert machine.listed(**unit) == machine.key("host")
    assert machine.run("keys", "rotate", **unit).stderr == ""


def test_a_cluster_of_another_clone_is_ignored(machine: Machine) -> None:
    machine.has("local", "cluster")
    (machine.files["cluster"].parent / "clone").write_text("/srv/another")
    assert machine.listed() == machine.key("local")


def test_a_cluster_that_was_made_before_the_local_profile_is_still_found(machine: Machine) -> None:
    machine.files["cluster"] = machine.folder / "var" / "ha" / "saferoute" / "saferoute.env"
    machine.has("local", "cluster")
    (machine.files["cluster"].parent / "clone").write_text(str(REPOSITORY))
    assert machine.listed("--on", "cluster") == machine.key("cluster")
    assert "Choose one with --on" in machine.run("keys", "rotate").stderr


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("--on", "cluster", "keys", "list"), "Cannot find the simulated cluster on this machine"),
        (("--on", "clutser", "keys", "list"), "--on takes local, server, cluster, host or an"),
        (("--on", os.devnull, "keys", "list"), "--on takes local, server, cluster, host or an"),
        (("--on", "local", "ha", "down"), "acts on the cluster of its --inventory"),
        (("--on", "host", "stack", "status"), "does not describe a local installation"),
    ],
)
def test_an_unusable_platform_name_gives_a_one_line_error(
    machine: Machine, words: tuple[str, ...], said: str
) -> None:
    machine.has("local", "host")
    refused = machine.run(*words)
    assert (refused.returncode, refused.stdout, refused.stderr.count("\n")) == (2, "", 1)
    assert said in refused.stderr


def test_missing_settings_give_a_one_line_error(machine: Machine) -> None:
    gone = machine.folder / "gone.env"
    for environment, said in {
        (): "is not set up in this clone or on this machine. Run `saferoute stack up`, ",
        (("SAFEROUTE_ENV_FILE", str(gone)),): f"SAFEROUTE_ENV_FILE names {gone}, which does not",
    }.items():
        for command in (("migrate", "status"), ("keys", "list"), ("roll",)):
            refused = machine.run(*command, **dict(environment))
            assert (refused.returncode, refused.stdout, refused.stderr.count("\n")) == (2, "", 1)
            assert said in refused.stderr


def test_settings_from_environment_variables_work_without_a_settings_file(machine: Machine) -> None:
    alone = {"SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(machine.folder / "keys-host")}
    machine.write("host", machine.folder / "unused.env")
    gone = {"SAFEROUTE_ENV_FILE": str(machine.folder / "gone.env")}
    assert machine.listed(**alone) == machine.listed(**alone, **gone) == machine.key("host")


def test_roll_refuses_a_broken_language_file(machine: Machine, monkeypatch) -> None:
    machine.has("local")
    folder = shutil.copytree(languages.FOLDER, machine.folder / "languages")
    (folder / "es" / "pages.toml").write_text("retry = Reintentar")
    monkeypatch.setattr(languages, "FOLDER", folder)
    assert "es/pages.toml" in machine.run("roll").stderr


def test_the_roll_command_acts_on_the_chosen_platform(machine: Machine) -> None:
    machine.has("local", "cluster")
    assert "Choose one with --on" in machine.run("roll").stderr
    machine.has("host")
    machine.write("local", elsewhere := machine.folder / "elsewhere.env")
    elsewhere.write_text("SAFEROUTE_DATABASE_HOSTS='192.0.2.1:5432'")
    answers = {
        machine.files["cluster"]: "The simulated cluster is not running",
        "cluster": "The simulated cluster is not running",
        "host": "This machine's IP address is not in the cluster's inventory",
        elsewhere: f"No process on this machine belongs to the platform ({elsewhere})",
    }
    for on, said in answers.items():
        assert said in machine.run("--on", on, "roll").stderr


def test_help_works_without_choosing_a_platform(machine: Machine) -> None:
    machine.has("local", "cluster")
    assert "Erase" in machine.run("users", "erase", "--help").stdout


def test_help_text_is_rewrapped_to_the_width_of_the_terminal(machine: Machine) -> None:
    told = machine.run("--help", COLUMNS="80").stdout
    assert " environment, or else the only platform on this machine. If there " in told


def test_the_platform_is_announced_only_on_a_terminal(tmp_path: Path) -> None:
    file = tmp_path / "saferoute.env"
    file.write_text("SAFEROUTE_DATABASE_HOSTS='192.0.2.1:5432'\nSAFEROUTE_JWT_SECRET=" + "a" * 32)
    environment = {"PATH": os.environ["PATH"], "SAFEROUTE_ENV_FILE": str(file)}
    token, complaints = tmp_path / "stdout", tmp_path / "stderr"
    ours, terminal = pty.openpty()
    try:
        for place in (Path(os.ttyname(terminal)), complaints):
            line = ("saferoute", "token")
            process = Forked(main, *line, environment=environment, stdout=token, stderr=place)
            assert process.wait() == 0
        assert os.read(ours, 1000).decode() == f"Acting on the platform ({file})\r\n"
    finally:
        os.close(ours)
        os.close(terminal)
    assert complaints.read_text() == ""


def test_every_command_with_special_platform_selection_exists() -> None:
    for path in READS | OWN:
        found = get_command(app)
        for word in path.split():
            found = found.commands[word]


def test_status_names_a_host_that_has_lost_power(machine: Machine) -> None:
    machine.has("cluster")
    simulated = clusters.simulated()
    host = simulated.inventory.hosts[1]
    folder = simulated.supervisor(host).folder
    folder.mkdir(parents=True)
    (folder / "supervisord.conf").write_text(
        supervision.configuration(folder, simulated.programs(host))
    )
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SAFEROUTE_ENV_FILE", str(simulated.settings_file))
        settings.cache_clear()
        down = {member.name for member, is_ready in cluster_state.readiness() if not is_ready}
    assert {"sos on b", "worker-alarm-1 on b"} <= down
    assert machine.run("ha", "status").returncode == 1


def test_ha_up_keeps_to_the_inventory_that_it_was_started_with(machine: Machine) -> None:
    machine.has("cluster")
    (clusters.simulated().state / clusters.SOURCE).write_text(str(machine.folder / "moved.toml"))
    done = machine.run("ha", "up")
    assert (done.returncode, "moved.toml" in done.stderr) == (2, True)
