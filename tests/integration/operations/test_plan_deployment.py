"""What `saferoute plan deployment` prints can be used as it is."""

from io import StringIO

import pytest
from dotenv import dotenv_values

from ops.deployment.ha import inventory
from ops.servers.counts import MOST, Budget, Counts
from tests.support.plans import rows, run_plan

MILLION = "--tier 1M --scenario new-years-eve"


def printed(where: dict[str, str], options: str) -> str:
    answer = run_plan(where, "deployment", *options.split())
    assert answer.returncode == 0, answer.stderr
    return answer.stdout


@pytest.mark.parametrize(
    "options",
    [
        "--tier 1k --shape cluster",
        MILLION,
        "--tier 10M --scenario new-years-eve",
        f"{MILLION} --set routing_us_a_search=30000",
        f"{MILLION} --set stateless_host_cores=0",
        "--tier 10M --scenario mass-sos --set stateless_host_cores=96",
    ],
)
def test_the_inventory_is_valid_and_carries_the_load_without_any_one_host(where, tmp_path, options):
    (path := tmp_path / "cluster.toml").write_text(printed(where, options))
    cluster = inventory.read(path)
    assert cluster.budget.pool(8) == 8
    assert bool(cluster.stateless.hosts) == ("1k" not in options)
    load = {name: row["p90"] for name, row in rows(where, "traffic", *options.split()).items()}
    for lost in cluster.serving:
        left = [cluster.counts(host) for host in cluster.serving if host != lost]
        assert sum(each.api for each in left) >= load["api_processes"]
        assert sum(each.live for each in left) * 16384 >= load["connections"]
        assert sum(each.alarm_workers for each in left) >= load["alarm_workers"]
        assert len(left) >= load["routing_cores"]


def test_the_manuals_example_has_two_stateless_hosts(where):
    text = printed(where, "--tier 1M --scenario storm")
    assert "s2 = " in text
    assert "s3 = " not in text


@pytest.mark.parametrize("shape", ["one-server", "managed"])
def test_one_machine_gets_its_setting(where, shape):
    def counts(options: str) -> Counts:
        found = dotenv_values(stream=StringIO(printed(where, f"{options} --shape {shape}")))
        return Counts().with_setting(found["SAFEROUTE_PROCESSES"])

    assert counts("--tier 1k") == Counts(api=2)
    assert counts(MILLION).live >= 4
    assert "max_connections = " in printed(where, f"{MILLION} --shape {shape}")


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ("--tier 10M --scenario new-years-eve --shape one-server", "choose --shape cluster"),
        ("--tier 10M --set walks_a_day=500", "see `saferoute plan limits`"),
        ("--set live_connections=0", "divides by zero"),
    ],
)
def test_an_impossible_deployment_is_refused(where, options, reason):
    answer = run_plan(where, "deployment", *options.split())
    assert (answer.returncode, answer.stdout) == (2, "")
    assert reason in answer.stderr


@pytest.mark.parametrize("shape", ["one-server", "cluster"])
def test_the_formulas_agree_with_what_deployments_enforce(shared_db, shape):
    query = "select quantity, value::bigint from ops.plan('10M', 'new-years-eve', 'aws', %s)"
    plan = dict(shared_db.execute(query, [shape]).fetchall())
    host, stateless = (
        Counts(plan[f"{each}_api"], plan[f"{each}_live"], plan[f"{each}_alarm_workers"])
        for each in ("host", "stateless")
    )
    machines = [host] * plan["hosts"] + [stateless] * plan["stateless_hosts"]
    budget = Budget(machines, plan["hosts"], 0, stateless.sharing if shape == "cluster" else 0)
    assert plan["database_connections"] == budget.needed()
    query = "select distinct most from core.plan_limits where quantity in ('host_api', 'host_live')"
    assert shared_db.execute(query).fetchall() == [(MOST,)]


def test_the_limits_of_sockets_follow_the_setting_and_the_shape(where):
    words = ("limits", "--scenario", "new-years-eve", "--shape")
    server, cluster = rows(where, *words, "one-server"), rows(where, *words, "cluster")
    own = {"default_sockets_share", "host_api", "host_live", "host_routing_cores"}
    assert own <= server.keys() - cluster.keys()
    assert {"nginx_workers", "database_connections"} <= server.keys() & cluster.keys()
    fewer = rows(where | {"SAFEROUTE_LIVE_CONNECTIONS": "4096"}, *words, "one-server")
    users = [each["default_sockets_share"]["users"] for each in (server, fewer)]
    assert users[0] == pytest.approx(4 * users[1], rel=0.1)
