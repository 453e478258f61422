"""Compare the throughput of four stateless hosts with that of one, in a simulated cluster."""

import re
import subprocess
from dataclasses import replace
from statistics import median

from bench.ha import scale
from bench.ha.platform import INVENTORY, platform
from bench.report import Result
from ops.deployment.ha import files, namespaces
from ops.deployment.ha.inventory import Host, Stateless
from ops.servers.processes import addresses
from tests.ha.people import token
from tests.ha.scene import Scene
from tests.support.serving import raise_limits

HOSTS, ROUNDS, SECONDS = 4, 3, 10
SHARE = 1 / 16
"""Each host's share of the machine. The databases, the gateways and wrk have the rest."""
_IN_FLIGHT = 8  # for each host


def hosts() -> list[Result]:
    """Let the gateway send calls to one host and to all four, in turns."""
    stateless = Stateless(hosts={f"s{n + 1}": INVENTORY.network[31 + n] for n in range(HOSTS)})
    inventory = INVENTORY.model_copy(
        update={"stateless": stateless, "postgresql": {"max_connections": "400"}}
    )
    with scale.hosts(HOSTS, SHARE) as groups, platform(inventory) as scene:
        with scene.primary() as db:
            raise_limits(db)
        _rate(scene, stateless.hosts)
        for host, group in zip(stateless.hosts, groups, strict=True):
            for pid in namespaces.processes(inventory, host):
                (group / "cgroup.procs").write_text(str(pid))
        rounds = [
            (_rate(scene, stateless.hosts[:1]), _rate(scene, stateless.hosts))
            for _ in range(ROUNDS)
        ]
    rate, ratio = median(four for _, four in rounds), median(four / one for one, four in rounds)
    return [Result("calls of four stateless hosts", rate, "1/s", "one", ratio, ">= 3.4", ROUNDS)]


def _rate(scene: Scene, serving: tuple[Host, ...]) -> float:
    """Return the successful calls a second while only these hosts get any."""
    cluster, front = scene.cluster, scene.faults.gateway()
    api = addresses(cluster.inventory.processes_of(*serving), "api")
    usual = files.gateway(cluster.inventory, cluster.place(front))
    # All calls come from one address.
    usual.configuration.write_text(replace(usual, api=api, calls_per_s=100_000).render())
    cluster.supervisor(front).signal_process("nginx", "HUP")
    bearer = f"Authorization: Bearer {token(scene.walkers.walkers[0], cluster.secrets.jwt)}"
    options = ("-t1", f"-c{_IN_FLIGHT * len(serving)}", "-H", bearer)
    for seconds in (2, SECONDS):  # The first run outlasts the reload.
        command = ["wrk", *options, f"-d{seconds}s", f"{cluster.url}/rpc/{scale.CALLED}"]
        said = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    sent, failed = (
        sum(map(int, re.findall(pattern, said)))
        for pattern in (r"(\d+) requests in", r"responses: (\d+)")
    )
    print(f"{len(serving)} hosts: {sent} calls, of which {failed} failed")
    return (sent - failed) / SECONDS
