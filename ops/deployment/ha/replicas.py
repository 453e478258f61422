"""The implementation of `saferoute replicas` for clusters that Patroni manages."""

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import psycopg

from common.settings import environment_file, settings
from common.system.paths import HOME
from ops.deployment.ha.patroni import Member, Patroni
from ops.servers.identity import Identity
from ops.servers.replica_status import ServerStatus
from ops.servers.supervision import Supervisor
from ops.servers.waiting import wait
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_STREAMING_TIMEOUT_S = 60
_COPY_TIMEOUT_S = 4 * 3600
_HEALTHY_STATES = ("running", "streaming")


def names() -> dict[str, str]:
    """Return a dict from each PostgreSQL server's `host:port` to its Patroni member name."""
    return {f"{member.host}:{member.port}": member.name for member in _patroni().members()}


def has_leader() -> bool:
    """Return whether Patroni answers and names a running primary."""
    return _patroni().primary() is not None


def lag_prevents_failover() -> bool:
    """Return whether Patroni would refuse a synchronous standby for a lag of less than 1 GB."""
    found = _patroni().configuration()
    return bool(found.get("synchronous_mode")) and (
        int(found.get("maximum_lag_on_failover", 0)) < 10**9
    )


def judge(found: list[ServerStatus]) -> None:
    """Add each problem that Patroni reports to the matching server's status in `found`."""
    members = _patroni().members()
    if not members:
        for seen in found[:1]:
            seen.add_problem(
                "Patroni does not answer, so there is no automatic failover. Check `systemctl "
                "status saferoute-patroni` on the hosts."
            )
    known = {member.name: member for member in members}
    for seen in found:
        member = known.get(seen.name)
        if member is not None and member.state not in _HEALTHY_STATES and not seen.is_changing:
            seen.add_problem(
                f"Patroni reports this server as {member.state}. Start it with `saferoute "
                f"replicas add {seen.name}`. If it still does not replicate, repeat that command "
                "to copy the primary's data again.",
                "yellow" if _is_passive(member) else "red",
            )


def candidate(name: str | None) -> tuple[str, str | None]:
    """Check that a switchover is possible, and return (current primary, new primary) by name.

    `name` is the standby to promote. If it is None, the second value is None too, and Patroni will
    choose the standby. Raise OperatorError if the switchover is not possible.
    """
    members = _patroni().members()
    leader = next((member for member in members if member.is_primary), None)
    if leader is None:
        raise OperatorError(
            "The cluster has no primary database. Wait for the automatic failover, and check "
            "`saferoute replicas status`."
        )
    if name is None:
        return leader.name, None
    member = _find(members, name)
    if member == leader:
        raise OperatorError(f"{name} is the primary already. Name a standby instead.")
    if member.tags.get("nofailover"):
        raise OperatorError(
            f"{name} cannot become the primary, because it has Patroni's tag `nofailover`. Name "
            "another standby."
        )
    if member.state != "streaming":
        raise OperatorError(
            f"{name} is {member.state}, so it cannot become the primary. See `saferoute replicas "
            "status`."
        )
    return leader.name, name


def switch_over(leader: str, next_one: str | None) -> str:
    """Promote a standby, and wait until the old primary streams from it.

    Return a message for the operator.
    """
    patroni = _patroni()
    with step("Switching to the new primary"):
        if next_one:
            wait(
                lambda: _find(patroni.members(), next_one).may_take_over,
                _STREAMING_TIMEOUT_S,
                f"{next_one} is not a synchronous standby, so promoting it could lose data. See "
                "`saferoute replicas status`.",
            )
        began = time.monotonic()
        patroni.switch_over(leader, next_one)
    seconds = time.monotonic() - began

    def follows() -> bool:
        now = {member.name: member for member in patroni.members()}
        return leader in now and now[leader].state == "streaming"

    with step(f"Waiting for {leader} to replicate from the new primary"):
        wait(
            follows,
            _STREAMING_TIMEOUT_S,
            f"The former primary {leader} does not replicate from the new one. See `saferoute "
            "replicas status`.",
        )
    primary = patroni.primary()
    return f"{primary.name if primary else 'Nobody'} is the primary, after {seconds:.1f} s."


def refuse_to_remove(name: str) -> None:
    """Raise OperatorError if the member is the primary or the last promotable standby."""
    members = _patroni().members()
    member = _find(members, name)
    if member.role == "leader":
        raise OperatorError(
            f"{name} is the primary, so it cannot be removed. Run `saferoute replicas switchover` "
            "first."
        )
    others = [
        each.name
        for each in members
        if each != member and each.state == "streaming" and not _is_passive(each)
    ]
    if not _is_passive(member) and not others:
        raise OperatorError(
            f"{name} is the only standby that could replace the primary. Add another with "
            "`saferoute replicas add` before you remove it."
        )


def remove(name: str) -> str:
    """Stop a member of a simulated cluster, keeping its data. Return a message to print.

    For a real host, raise OperatorError with the `systemctl` command to run there.
    """
    host = _supervisor(name)
    if host is None:
        raise OperatorError(
            f"{name} runs on another machine. To remove it, run `systemctl disable --now "
            f"{_unit(name)}` there."
        )
    with step(f"Stopping {name}"):
        host.stop_process(_program(name))
        wait(
            lambda: all(
                each.name != name for each in _patroni().members() if each.state in _HEALTHY_STATES
            ),
            _STREAMING_TIMEOUT_S,
            f"The database server {name} did not stop in time. See Patroni's log on its host.",
        )
    return (
        f"{name} was removed from the cluster. The primary keeps WAL for it for another 30 "
        f"minutes. To bring it back, run `saferoute replicas add {name}`."
    )


def add(name: str, ask: Callable[[str], None]) -> str:
    """Make a member follow the primary again, and return a message to print.

    A stopped member of a simulated cluster is started. A broken member is replaced with a fresh
    copy of the primary, after `ask` has obtained the operator's confirmation.
    """
    patroni = _patroni()
    member = next((each for each in patroni.members() if each.name == name), None)
    host = _supervisor(name)
    if host is not None and not host.process(_program(name)).runs:
        with step(f"Starting {name}"), _changing(name):
            host.start_process(_program(name))
            wait(
                lambda: _state(name) == "streaming",
                _STREAMING_TIMEOUT_S,
                _not_streaming_message(name),
            )
        return f"{name} now replicates from the primary."
    if member is None:
        raise OperatorError(
            f"The cluster has no running member {name}. Run `systemctl enable --now "
            f"{_unit(name)}` on its host. To add a new host, see deploy/README.md."
        )
    if member.state in _HEALTHY_STATES:
        return f"{name} is {member.state}: there is nothing to do."
    ask(f"{name} is {member.state}. Delete its data and copy the primary to it?")
    with step(f"Copying the primary to {name}"), _changing(name):
        patroni.reinitialize(member)
        wait(
            lambda: _state(name) == "streaming",
            _COPY_TIMEOUT_S,
            f"Copying the primary's data to {name} has not finished in time. See Patroni's log on "
            "that host.",
        )
    return f"{name} now replicates from the primary."


@contextmanager
def _changing(name: str) -> Iterator[None]:
    with ExitStack() as change:
        # A member must be able to start while there is no primary to tell.
        with suppress(psycopg.OperationalError):
            change.enter_context(maintenance.changing_replica(settings().owner_conninfo, name))
        yield


def _patroni() -> Patroni:
    values = settings()
    password = values.patroni_password
    files = (values.tls_ca, values.tls_certificate, values.tls_key)
    if any(files) and not all(files):
        # Reject partial TLS settings: falling back to HTTP would send the password in clear text.
        raise OperatorError(
            "The connection to Patroni needs TLS. Set all of SAFEROUTE_TLS_CA, "
            "SAFEROUTE_TLS_CERTIFICATE and SAFEROUTE_TLS_KEY."
        )
    return Patroni(
        [f"{host}:{values.patroni_port}" for host, _ in values.hosts],
        password.get_secret_value() if password else None,
        Identity(*(HOME / path for path in files if path)) if all(files) else None,
    )


def _find(members: list[Member], name: str) -> Member:
    for member in members:
        if member.name == name:
            return member
    if not members:
        raise OperatorError(
            "Patroni, the failover manager, answers on no host. Check `saferoute status` on the "
            "hosts."
        )
    known = ", ".join(member.name for member in members)
    raise OperatorError(f"The cluster has no member {name}. Choose one of {known}.")


def _is_passive(member: Member) -> bool:
    """Return whether the member is an asynchronous standby that Patroni never promotes.

    The analysts' standby is such a member.
    """
    return bool(member.tags.get("nofailover") and member.tags.get("nosync"))


def _state(name: str) -> str | None:
    return next((each.state for each in _patroni().members() if each.name == name), None)


def _not_streaming_message(name: str) -> str:
    return (
        f"{name} was started, but does not replicate. Run the command again to replace its data "
        "with a new copy of the primary."
    )


def _program(name: str) -> str:
    return "patroni-analysts" if name == "analysts" else "patroni"


def _unit(name: str) -> str:
    return f"saferoute-{_program(name)}"


def _supervisor(name: str) -> Supervisor | None:
    """Return the supervisor that runs this member, or None if its host is not simulated."""
    for path in sorted(environment_file().parent.glob("*/supervisor.sock")):
        host = Supervisor(Path(path).parent)
        is_its = host.folder.name == name or name == "analysts"
        if is_its and any(each.name == _program(name) for each in host.processes()):
            return host
    return None
