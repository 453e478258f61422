"""The order of the steps that upgrade a cluster. Other tests upgrade the other set-ups."""

from pathlib import Path

import pytest

from common.settings import Settings
from ops.deployment import upgrade_plan
from ops.deployment.target import Kind

PRE, POST = "saferoute migrate --phase pre", "saferoute migrate --phase post"
HOSTS = "cd /opt/saferoute && git pull && .venv/bin/saferoute upgrade"


@pytest.mark.parametrize(
    ("kind", "password", "expected"),
    [
        (None, "known", ["by hand: systemctl start saferoute-backup", "make", PRE]),
        (Kind.HOST, None, ["make", "saferoute roll", f"by hand: {POST}"]),
        (Kind.CLUSTER, "known", ["make", PRE, "saferoute roll", POST]),
    ],
)
def test_a_cluster_gets_pre_before_the_new_code_and_post_after_it(
    kind: Kind | None,
    password: str | None,
    expected: list[str],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    (tmp_path / ".venv").mkdir()
    (tmp_path / ".venv" / ".serving").touch()
    monkeypatch.setattr("sys.prefix", str(tmp_path / ".venv"))
    monkeypatch.setattr(upgrade_plan, "REPOSITORY", tmp_path)
    monkeypatch.setattr(upgrade_plan, "settings", lambda: Settings(admin_password=password))
    steps = filter(None, [upgrade_plan.backup(kind), *upgrade_plan.after_backup(kind, None)])
    found = [f"by hand: {step.command}" if step.is_manual else step.command for step in steps]
    assert found[expected.index("make")] == f"make -s -C {tmp_path} .venv/.serving"
    last = [f"by hand: {HOSTS}", f"by hand: {POST}"] if kind is None else []
    assert ["make" if each.startswith("make") else each for each in found] == expected + last
