"""Two gateways with real nginx, HAProxy and keepalived keep serving if one gateway or one backend
host is lost.
"""

import socket
import subprocess
import threading
import time
from collections.abc import Iterator

import httpx
import pytest

from ops.deployment.ha import files, namespaces
from ops.deployment.ha import inventory as ports
from ops.deployment.ha.inventory import Host
from tests.ha.site import Site, running_site, wait_until, why_not

pytestmark = pytest.mark.servers

SILENT_S = 10
"""How long a request may take if its backend host stops responding. The gateway needs at most 7 s,
and the rest allows for a slow machine.
"""


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    if reason := why_not():
        pytest.skip(reason)
    with running_site("gwtest", 61) as running:
        yield running


def test_if_either_gateway_host_dies_the_public_address_moves_only_once(site: Site) -> None:
    for _ in range(2):
        first = site.holder()
        assert first is not None
        site.cluster.kill(first)
        took = wait_until(lambda: site.answers(0.3))
        print(f"{first.name} was killed: the other one answered after {took:.1f} s")
        before = times_it_waited(site, first)
        site.cluster.start(first)
        wait_until(lambda host=first, before=before: times_it_waited(site, host) > before)
        # The recovered gateway does not take the address back.
        assert site.holder() == site.other(first)
        assert site.answers()


def times_it_waited(site: Site, host: Host) -> int:
    """Return how often keepalived has entered its backup state."""
    log = site.cluster.supervisor(host).log("keepalived")
    return log.read_text().count("Entering BACKUP STATE")


def test_a_host_whose_nginx_has_died_hands_the_public_address_to_the_other_gateway(
    site: Site,
) -> None:
    first = site.holder()
    assert first is not None
    site.cluster.supervisor(first).stop_process("nginx")
    wait_until(lambda: site.holder() == site.other(first))
    wait_until(site.answers)
    site.cluster.supervisor(first).start_process("nginx")


def test_sessions_reach_the_primary_and_end_when_it_changes(site: Site) -> None:
    wait_until(lambda: site.greeted_by(ports.POSTGRES_PORT) == "a")
    with socket.create_connection((str(site.inventory.public), ports.POSTGRES_PORT), 20) as session:
        assert session.recv(100) == b"a\n"
        site.say(a="replica", b="primary")
        assert session.recv(100) == b""  # The gateway has closed the connection.
    wait_until(lambda: site.greeted_by(ports.POSTGRES_PORT) == "b")
    site.say(a="nobody", b="nobody")
    wait_until(lambda: site.greeted_by(ports.POSTGRES_PORT) == "")
    site.say()
    wait_until(lambda: site.greeted_by(ports.POSTGRES_PORT) == "a")


def test_readers_reach_standbys_only(site: Site) -> None:
    wait_until(lambda: {site.greeted_by(ports.REPLICAS_PORT) for _ in range(4)} == {"b", "c"})
    site.say(b="primary", a="replica", c="nobody")
    wait_until(lambda: {site.greeted_by(ports.REPLICAS_PORT) for _ in range(4)} == {"a"})
    site.say(b="nobody", a="primary", c="nobody")
    wait_until(lambda: site.greeted_by(ports.REPLICAS_PORT) == "")
    site.say()


def test_analysts_reach_only_their_standby_and_are_cut_off_if_it_becomes_primary(
    site: Site,
) -> None:
    wait_until(lambda: site.greeted_by(ports.ANALYSTS_PORT) == "analysts")
    with socket.create_connection((str(site.inventory.public), ports.ANALYSTS_PORT), 20) as session:
        assert session.recv(100) == b"analysts\n"
        site.say(analysts="primary")
        assert session.recv(100) == b""  # The gateway has closed the connection.
    assert site.greeted_by(ports.ANALYSTS_PORT) == ""
    site.say()
    wait_until(lambda: site.greeted_by(ports.ANALYSTS_PORT) == "analysts")


def test_a_host_that_goes_silent_keeps_nobody_waiting_for_long(site: Site) -> None:
    """The host's packets are dropped, so connections are neither refused nor reset."""
    waited: list[float] = []
    statuses: list[int] = []
    ends = threading.Event()

    def call() -> None:
        with httpx.Client(base_url=site.url, timeout=40) as client:
            while not ends.is_set():
                begun = time.monotonic()
                statuses.append(client.get("/rpc/echo").status_code)
                waited.append(time.monotonic() - begun)
                time.sleep(0.02)  # stay below the rate limit per address

    callers = [threading.Thread(target=call, daemon=True) for _ in range(4)]
    for thread in callers:
        thread.start()
    wait_until(lambda: len(statuses) > 50)
    [silent, *_] = site.inventory.hosts
    namespaces.connect(site.inventory, silent, is_up=False)
    try:
        wait_until(lambda: max(waited) > 1)
        before = len(statuses)
        wait_until(lambda: len(statuses) > before + 50)
    finally:
        ends.set()
        for thread in callers:
            thread.join()
        namespaces.connect(site.inventory, silent, is_up=True)
    print(f"the longest call took {max(waited):.1f} s")
    assert set(statuses) == {200}
    assert max(waited) < SILENT_S


def test_the_programs_accept_their_rendered_configuration(site: Site) -> None:
    """The output "Terminated" is allowed, because keepalived 2.2.7 prints it even if its check
    passes.
    """
    [host, _] = site.inventory.gateways
    there = site.cluster.place(host)
    inside = site.cluster.inside(host)
    for words in (
        ("haproxy", "-c", "-q", "-f", f"{there.etc}/haproxy.cfg"),
        ("setsid", "-w", "keepalived", "-t", "-l", "-f", f"{there.etc}/keepalived.conf"),
        (*files.gateway(site.inventory, there).command, "-t", "-q"),
    ):
        checked = subprocess.run(
            [*inside, "env", "PATH=/usr/sbin:/usr/bin:/bin", *words],
            capture_output=True,
            text=True,
            check=False,
        )
        assert (checked.stdout + checked.stderr).strip() in ("", "Terminated")
