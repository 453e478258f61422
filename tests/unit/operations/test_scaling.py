"""Processes and connections follow the machine, on one server and in a cluster."""

import sys
import tarfile

import pytest

from common.settings import Settings, settings
from ops.deployment.ha import inventory
from ops.deployment.local import choices, environment, public, scaling
from ops.deployment.local.profile import find_profile, open_profile
from ops.deployment.local.programs import supervisors_configuration
from ops.servers import sizing
from ops.servers.counts import Counts
from ops.shared.errors import OperatorError
from tests.support.command import saferoute_here

URL = "https://walks.example"
TWO_HOSTS = '[stateless.hosts]\ns1 = "10.77.0.31"\ns2 = "10.77.0.32"\n'


@pytest.fixture
def server(file, monkeypatch):
    def configure(cores=2, memory_gb=2, **more):
        machine = sizing.Machine(memory_gb * 980, 40_000, cores)
        monkeypatch.setattr(sizing, "this_machine", lambda _: machine)
        if more:
            environment.write(file, environment.read(file) | more)
        return choices.apply(choices.Choices(public.Options(URL, proxies="127.0.0.1")))

    return configure


def sizes(profile):
    return len(profile.gateway.api), len(profile.gateway.live), settings().connections_per_process


@pytest.mark.parametrize(
    ("cores", "memory_gb", "expected"),
    [(2, 2, (2, 1, 6)), (32, 2, (2, 1, 16)), (8, 16, (4, 2, 16)), (128, 512, (8, 4, 7))],
)
def test_a_server_follows_its_cores_and_memory_and_can_shrink_again(
    server, cores, memory_gb, expected
):
    server()
    assert sizes(server(cores, memory_gb)) == expected
    assert settings().api_processes == sum(expected[:2])
    assert sizes(server()) == (2, 1, 6)


def test_growing_changes_no_running_program(server):
    before = supervisors_configuration(server()).split("\n[")
    after = supervisors_configuration(server(16, 32)).split("\n[")
    assert {each.strip() for each in before} < {each.strip() for each in after}


@pytest.mark.parametrize(
    ("before", "after", "restarts"),
    [
        ("old/python3", "old/python", False),
        ("old/python", "old/python3", False),
        ("old/python3", "new/python", True),
    ],
)
def test_another_name_of_the_same_python_changes_no_running_program(
    server, tmp_path, monkeypatch, before, after, restarts
):
    for name in (before, after):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).symlink_to(sys.executable)
    profile = server()
    monkeypatch.setattr(sys, "executable", str(tmp_path / before))
    running = supervisors_configuration(profile)
    (profile.folder / "supervisord.conf").write_text(running)
    monkeypatch.setattr(sys, "executable", str(tmp_path / after))
    assert (supervisors_configuration(profile) != running) == restarts


def test_an_operators_own_pool_and_further_processes_keep_their_room(server):
    server()
    server(SAFEROUTE_API_PROCESSES="5", SAFEROUTE_DATABASE_CONNECTIONS="51")
    assert sizes(server(SAFEROUTE_PROCESSES="API = 3, live=2")) == (3, 2, 9)
    assert settings().api_processes == 7


def test_too_many_processes_are_refused_with_a_remedy_that_works(server):
    own = server().servers / "postgresql.local.conf"
    with pytest.raises(OperatorError, match=f"`max_connections = 700` in {own}"):
        server(SAFEROUTE_PROCESSES="api=32,live=32")
    assert sizes(find_profile()) == sizes(open_profile(must_start=True)) == (2, 1, 6)
    own.parent.mkdir(exist_ok=True)
    own.write_text("# max_connections = 1\nmax_connections = '700'\n")
    assert sizes(server()) == (32, 32, 6)


@pytest.mark.parametrize("text", ["4", "api=0", "api=2.5", "api=-1", "apis=2", "api=2,api=3"])
def test_a_mistyped_count_is_refused(text):
    with pytest.raises(OperatorError, match="SAFEROUTE_PROCESSES"):
        Counts().with_setting(text)


def test_beside_an_own_database_the_processes_stay_within_the_connections(server, tmp_path):
    server(16, 32)
    assert scaling.beside_own_database(Settings(), tmp_path) == Counts(api=4, live=2)
    assert scaling.beside_own_database(Settings(api_processes=6), tmp_path) == Counts(api=2)


def written(folder, tables):
    (folder / "cluster.toml").write_text(inventory.DEFAULT.read_text() + tables)
    return folder / "cluster.toml"


def test_a_stateless_host_gets_only_our_programs_and_the_gateways_reach_them(tmp_path):
    path = written(tmp_path, f"[stateless]\ncores = 4\n{TWO_HOSTS}")
    path.write_text(path.read_text().replace("tls = false", "tls = true"))
    done = saferoute_here("ha", "render", "--inventory", path, "--out", tmp_path / "out")
    assert done.returncode == 0, done.stderr

    def unpacked(name):
        with tarfile.open(tmp_path / "out" / f"{name}.tar") as tar:
            return {e.name.rpartition("/")[2]: tar.extractfile(e).read().decode() for e in tar}

    host, nginx = unpacked("s2"), unpacked("g1")["nginx.conf"]
    assert {name[10:-8] for name in host if name.endswith(".service")} == {
        *("api-1", "api-2", "api-3", "sos", "live-1", "routing", "worker-alarm-1", "worker-default")
    }
    assert not {"etcd.key", "patroni.yaml", "backup.env"} & set(host)
    assert any(name.endswith(".jwk") for name in host)
    assert "local.env" in host["saferoute-sos.service"]
    assert "{ 18010, 18011, 18020, 18440, 18442 } accept" in host["firewall.nft"]
    assert all(f"server 10.77.0.32:{port} " in nginx for port in (18011, 18020, 18440, 18442))


@pytest.mark.parametrize(
    ("tables", "said"),
    [
        (f"[stateless.processes]\napi = 12\n{TWO_HOSTS}", r"max_connections = 600` under \[postg"),
        ("[processes]\nworkers = 2\n", "Use api, live, alarm_workers, default_workers"),
        ('[stateless.hosts]\na = "10.77.0.31"\n', "given twice"),
        ('[stateless]\ns1 = "10.77.0.31"\n', r"stateless\.s1"),
    ],
)
def test_an_impossible_inventory_is_refused(tmp_path, tables, said):
    with pytest.raises(OperatorError, match=said):
        inventory.read(written(tmp_path, tables))


def test_an_inventory_of_seven_hosts_needs_no_new_key(tmp_path):
    path = written(tmp_path, "")
    more = "".join(f'h{n} = "10.77.0.{40 + n}"\n' for n in range(4))
    path.write_text(path.read_text().replace("\n[hosts]\n", f"\n[hosts]\n{more}"))
    assert inventory.read(path).budget.pool(inventory.POOL) == 4
