"""The command that the concern `programs` names brings a program back."""

import os
import re
import signal
from collections.abc import Iterator

import pytest

from ops.servers.supervision import Supervisor
from tests.support import remedies
from tests.support.command import saferoute
from tests.support.stack import Stack
from tests.support.waiting import wait_for

pytestmark = pytest.mark.servers
SET = "update ops.thresholds set amount = %s where name = %s"
CONCERNS = "select says, remedy from ops.verdict(true) where concern = 'programs' and state = 'red'"


@pytest.fixture(autouse=True)
def short_absence(stack: Stack) -> Iterator[None]:
    with stack.connect("admin", "primary") as db:
        db.execute(SET, [15, "program_absent_red_s"])
    yield
    with stack.connect("admin", "primary") as db:
        db.execute(SET, [60, "program_absent_red_s"])


def concerns(stack: Stack) -> dict[str, str]:
    """Return the remedy for each program that a concern names."""
    with stack.connect("admin", "primary") as db:
        return {re.search(r"(\S+) on ", says)[1]: remedy for says, remedy in db.execute(CONCERNS)}


def test_the_remedy_revives_frozen_and_stopped_programs(stack: Stack) -> None:
    supervisor = Supervisor(stack.folder)
    frozen = ("api-2", "sos", "live-1", "routing", "worker-alarm-1", "worker-bulk", "worker-beat")
    stopped = ("worker-default", "worker-alarm-2", "live-2")
    assert not concerns(stack)
    pids = stack.processes()
    os.kill(pids["redis-1"], signal.SIGSTOP)  # It must not hold up the repair of the others.
    for name in stopped:
        supervisor.stop_process(name)
    for name in frozen:
        os.killpg(pids[name], signal.SIGSTOP)
    try:
        wait_for(lambda: concerns(stack).keys() == {*frozen, *stopped}, "all are named")
        [command] = {re.search("`saferoute (.*?)`", each)[1] for each in concerns(stack).values()}
        result = saferoute(*command.split(), **stack.environment)
        assert result.returncode == 0, result.stderr
        wait_for(lambda: not concerns(stack), "the concern ends")
    finally:
        for name in (*frozen, "redis-1"):
            supervisor.thaw(name)
    assert stack.processes()["api-1"] == pids["api-1"]


def test_the_remedy_revives_a_frozen_gateway(stack: Stack) -> None:
    with stack.connect("admin", "primary") as db:
        db.autocommit = True
        os.killpg(stack.processes()["gateway"], signal.SIGSTOP)
        try:
            wait_for(lambda: remedies.concerns(db, "programs"), "the gateway is named", 25)
            [command] = remedies.commands(db, "programs", "gateway")
            result = saferoute(*command.split()[1:], **stack.environment)
            assert result.returncode == 0, result.stderr
            wait_for(lambda: not remedies.concerns(db, "programs"), "the concern ends")
        finally:
            Supervisor(stack.folder).thaw("gateway")


def test_the_remedy_starts_a_stopped_gateway(stack: Stack) -> None:
    Supervisor(stack.folder).stop_process("gateway")
    wait_for(lambda: concerns(stack).keys() == {"gateway"}, "the gateway is named", 60)
    command = re.findall("`saferoute (.*?)`", concerns(stack)["gateway"])[0]
    result = saferoute(*command.split(), **stack.environment)
    assert result.returncode == 0, result.stderr
    wait_for(lambda: not concerns(stack), "the concern ends", 60)


def test_a_dead_program_that_is_no_longer_wanted_is_forgotten(stack: Stack) -> None:
    with stack.connect("admin", "primary") as db:
        db.execute("""
            select tasks.note_heartbeat(host, 'api-9', kind, manager, false)
            from core.programs where name = 'api-1'""")
    stack.up()
    with stack.connect("admin", "primary") as db:
        found = db.execute("select state from ops.programs where name = 'api-9'").fetchall()
    assert found == [("removed",)]
