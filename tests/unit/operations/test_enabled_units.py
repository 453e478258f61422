"""A program under systemd knows which programs its host should have."""

from pathlib import Path

from common.heartbeat import enabled_units
from ops.deployment.ha import inventory, place, units


def test_the_units_beside_your_own_database_count_while_they_are_enabled(tmp_path: Path) -> None:
    (wants := tmp_path / "multi-user.target.wants").mkdir()
    for unit in ("saferoute-api.service", "saferoute-worker@alarm.service", "ssh.service"):
        (wants / unit).symlink_to(tmp_path / unit)
    (tmp_path / "saferoute-live.service").touch()
    assert enabled_units(tmp_path) == ["api", "worker@alarm"]


def test_a_cluster_s_host_has_the_programs_of_its_target_until_it_is_drained(
    tmp_path: Path,
) -> None:
    known = inventory.read(inventory.DEFAULT)
    files = units.render(known, known.hosts[0], place.real(15))
    (tmp_path / "saferoute.target").write_text(files[units.SYSTEM / "saferoute.target"].text)
    (link := tmp_path / "multi-user.target.wants/saferoute.target").parent.mkdir()
    link.symlink_to(tmp_path / "saferoute.target")
    wanted = {"etcd", *(each.name for each in known.processes_of(known.hosts[0]))}
    assert wanted <= set(enabled_units(tmp_path))
    link.unlink()
    assert enabled_units(tmp_path) == []
