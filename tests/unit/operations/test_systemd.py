"""systemd accepts the units in deploy/systemd, and the commands that they start exist."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

import pytest

from common.settings import settings
from common.system.paths import REPOSITORY
from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import place, units
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import DEFAULT, read
from ops.deployment.ha.programs import programs
from tests.support.command import saferoute_here

UNITS = sorted((REPOSITORY / "deploy" / "systemd").glob("saferoute-*"))


def verify_warnings(units: Iterable[Path]) -> list[str]:
    """Return the warnings of `systemd-analyze verify` about these units."""
    program = shutil.which("systemd-analyze")
    if program is None:
        pytest.skip("systemd is not installed: nothing here can verify its units")
    command = [program, "verify", "--man=no", *sorted(map(str, units))]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return [line for line in done.stderr.splitlines() if "saferoute" in line]


def test_systemd_accepts_the_units(tmp_path: Path) -> None:
    for unit in UNITS:
        # Replace the program's path, because systemd checks that the program exists, and
        # /opt/saferoute may not exist on this machine.
        text = re.sub(r"(?m)^(Exec\w+=)/opt/\S+", r"\1/bin/true", unit.read_text())
        # A template unit is verified as one of its instances.
        (tmp_path / unit.name.replace("@", "@alarm")).write_text(text)
    written = list(tmp_path.glob("saferoute-*"))
    assert (verify_warnings(written), len(written)) == ([], len(UNITS))


@pytest.mark.parametrize("name", ["c", "g1"])
def test_systemd_accepts_the_units_rendered_for_a_cluster_host(tmp_path: Path, name: str) -> None:
    inventory = read(DEFAULT)
    host, there = inventory.host(name), place.real(15)
    found = units.render(inventory, host, there)
    for path, file in found.items():
        if path.parent == units.SYSTEM:
            text = re.sub(r"(?m)^(Exec\w+=)\S+", r"\1/bin/true", file.text)
            (tmp_path / path.name).write_text(text)
    written = list(tmp_path.iterdir())
    wanted = {f"saferoute-{program.name}" for program in programs(inventory, host, there)}
    if host in inventory.hosts:
        wanted.add("saferoute-backup")
    assert {path.stem for path in written if path.suffix == ".service"} == wanted
    assert verify_warnings(written) == []


def test_the_public_url_comes_from_the_inventory(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    inventory = read(DEFAULT).model_copy(update={"url": "https://walks.example"})
    found = units.render(inventory, inventory.host("a"), place.real(15))
    line = "Environment=SAFEROUTE_PUBLIC_URL=https://walks.example\n"
    has_it = {path.stem for path, file in found.items() if line in file.text.replace('"', "")}
    ours = {
        f"saferoute-{each}"
        for each in ("api-1", "sos", "live-1", "worker-alarm-1", "worker-default")
    }
    assert has_it == ours | {"saferoute-worker-bulk", "saferoute-worker-beat"}
    # The inventory's URL must also override the environment in the settings, because `saferoute ha
    # install` writes that setting to the database.
    monkeypatch.setenv("SAFEROUTE_ENV_FILE", os.devnull)
    monkeypatch.setenv("SAFEROUTE_PUBLIC_URL", "https://elsewhere.example")
    clusters.use(Cluster(inventory, tmp_path))
    assert settings().public_url == "https://walks.example"
    settings.cache_clear()


@pytest.mark.parametrize("name", ["a", "g1"])
def test_nft_accepts_the_firewall_rules_rendered_for_a_cluster_host(
    tmp_path: Path, name: str
) -> None:
    nft = shutil.which("nft", path=f"/usr/sbin:{os.environ['PATH']}")
    if nft is None or os.geteuid() != 0:
        pytest.skip("nft is not installed, or this is not root: nothing can check its rules")
    inventory, there = read(DEFAULT), place.real(15)
    rules = units.render(inventory, inventory.host(name), there)[there.etc / "firewall.nft"]
    path = tmp_path / "firewall.nft"
    path.write_text(rules.text)
    done = subprocess.run([nft, "-c", "-f", path], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")


def test_every_service_has_the_common_sandbox() -> None:
    sandbox = (REPOSITORY / "deploy" / "sandbox.conf").read_text()
    stale = [
        unit for unit in UNITS if unit.suffix == ".service" and sandbox not in unit.read_text()
    ]
    assert not stale, "run `make generate`"


def test_the_commands_of_the_units_exist() -> None:
    commands = [
        line.partition("/saferoute ")[2].split()
        for unit in UNITS
        for line in unit.read_text().splitlines()
        if line.startswith("Exec")
    ]
    assert ["partitions", "maintain"] in commands
    for command in commands:
        assert saferoute_here(*command, "--help").returncode == 0, command


def test_the_lanes_unit_has_the_ports_and_the_priority_of_a_clusters_lane() -> None:
    inventory = read(DEFAULT)
    found = units.render(inventory, inventory.host("a"), place.real(15))
    texts = (
        found[units.SYSTEM / "saferoute-sos.service"].text.replace('"', ""),
        (REPOSITORY / "deploy/systemd/saferoute-sos.service").read_text(),
    )
    facts = r"(?:API_PORT|ADMIN_PORT|LimitNICE|CPUWeight)=\S+|-m api sos"
    theirs, ours = (set(re.findall(facts, text)) for text in texts)
    assert (ours, len(ours)) == (theirs, 5)
