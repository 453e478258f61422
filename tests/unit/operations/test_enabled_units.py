"""A program under systemd knows which programs its host should have."""

from pathlib import Path

from common.heartbeat import enabled_units
from ops.deployment.ha import inventory, place, units
from worker.monitoring import auxiliaries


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
    (tmp_path / "saferoute-worker-bulk.service").symlink_to("/dev/null")
    assert wanted - set(enabled_units(tmp_path)) == {"worker-bulk"}
    link.unlink()
    assert enabled_units(tmp_path) == []


def test_a_cluster_s_scheduler_misses_a_stopped_unit_that_sends_no_heartbeat(
    tmp_path: Path,
) -> None:
    (wants := tmp_path / "etc/systemd/system/multi-user.target.wants").mkdir(parents=True)
    for name in ("guard", "backup-watcher", "worker-beat"):
        (wants / f"saferoute-{name}.service").touch()
    for name in ("guard", "worker-beat"):
        (tmp_path / f"sys/fs/cgroup/system.slice/saferoute-{name}.service").mkdir(parents=True)
    (own := tmp_path / "proc/self/cgroup").parent.mkdir(parents=True)
    own.write_text("0::/system.slice/saferoute-worker-beat.service\n")
    assert auxiliaries.of_systemd(tmp_path) == {"guard": True, "backup-watcher": False}
    own.write_text("0::/\n")
    assert auxiliaries.of_systemd(tmp_path) == {}
