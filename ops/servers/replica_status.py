"""Query each server's replication status, for `saferoute replicas status`."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

import psycopg
from psycopg.rows import dict_row

from common.settings import settings
from ops.shared.database_errors import has_no_connection_left, rejected_role
from ops.shared.logins import password

_MEGABYTE = 1e6
_CHANGING = "select name from unnest(%s::text[]) as name where ops.is_under_way('replica ' || name)"


@dataclass
class ServerStatus:
    """The status of one server, as reported by itself and by the primary."""

    name: str
    role: str
    """"primary", "standby", or "gone" if the server does not respond."""
    address: str
    timeline: int | None = None
    here: dict[str, Any] = field(default_factory=dict)
    """The row that this server itself returns from the view ops.replay_health."""
    there: dict[str, Any] = field(default_factory=dict)
    """The row about this server in the primary's view ops.replication_health."""
    state: str = "green"
    problems: list[str] = field(default_factory=list)
    is_changing: bool = False
    """Whether a command is adding, starting or removing this standby, which excuses its faults."""

    def add_problem(self, sentence: str, state: str = "red") -> None:
        """Record a problem. The server's state becomes `state` ("yellow" or "red"), unless it is
        already red.
        """
        if sentence not in self.problems:
            self.problems.append(sentence)
        self.state = "red" if "red" in (self.state, state) else state

    @property
    def brief(self) -> dict[str, Any]:
        """The summary for one row of the table."""
        cancelled = [value for key, value in self.here.items() if key.startswith("cancelled_")]
        lag = self.there.get("replay_lag_s")
        return {
            "name": self.name,
            "state": self.state,
            "role": self.role,
            "address": self.address,
            "timeline": self.timeline,
            "link": self.there.get("link") or self.here.get("link"),
            "commits wait": self.there.get("sync_state"),
            "unflushed MB": _megabytes(self.there.get("unflushed_bytes")),
            "unreplayed MB": _megabytes(self.there.get("unreplayed_bytes")),
            "late by s": None if lag is None else f"{lag:.1f}",
            "WAL kept MB": _megabytes(self.there.get("retained_bytes")),
            "reads cancelled": sum(cancelled) if cancelled else None,
        }

    @property
    def facts(self) -> dict[str, Any]:
        """All fields, for JSON output."""
        return asdict(self)


@dataclass(frozen=True)
class _ServerReport:
    """The raw query results from one server."""

    address: str
    name: str
    timeline: int
    is_standby: bool
    needs_standby: bool
    follows: dict[str, Any] | None
    followers: list[dict[str, Any]]
    changing: list[str]


def poll(names: Mapping[str, str]) -> list[ServerStatus]:
    """Return the status of every configured server, with the primary first.

    If the primary reports a replication slot or standby that is not configured, that is included
    too. `names` maps addresses to display names, which override the names that the servers report.
    """
    values = settings()
    found: list[ServerStatus] = []
    answers: list[_ServerReport] = []
    rejection = None
    places = [(*host, False) for host in values.hosts]
    if values.analyst_host not in values.hosts:
        places.append((*values.analyst_host, True))
    for host, port, is_analysts in places:
        address = f"{host}:{port}"
        name = names.get(address) or ("analysts" if is_analysts else address)
        try:
            answer = _query_server(host, port, name, is_analysts, list(names.values()))
        except psycopg.OperationalError as error:
            if (rejected_role(error) or has_no_connection_left(error)) and not is_analysts:
                rejection = error
            unavailable = ServerStatus(name, "gone", address)
            reason = str(error).strip().splitlines()[0].rpartition(": ")[2]
            unavailable.add_problem(
                f"The server does not answer: {reason}", "yellow" if is_analysts else "red"
            )
            found.append(unavailable)
            continue
        answers.append(answer)
        seen = ServerStatus(
            names.get(address, answer.name),
            "standby" if answer.is_standby else "primary",
            address,
            answer.timeline,
            answer.follows or {},
        )
        if is_analysts and not answer.is_standby:
            seen.add_problem(
                "The analysts' address leads to a primary instead of a standby. Stop that server."
            )
        for sentence in seen.here.get("problems", []):
            seen.add_problem(sentence, seen.here["state"])
        found.append(seen)
    if rejection and all(answer.is_standby for answer in answers):
        raise rejection  # That server runs, and may well be the primary.
    _compare(found, answers)
    return sorted(found, key=lambda each: each.role != "primary")


def _compare(found: list[ServerStatus], answers: list[_ServerReport]) -> None:
    """Add the problems that show only when the servers' reports are compared."""
    primaries = [answer for answer in answers if not answer.is_standby]
    if not primaries:
        for seen in found:
            seen.add_problem(
                "There is no primary, so all writes fail. See docs/how-to/look-after-replicas.md."
            )
        return
    # If several servers claim to be the primary, trust the server with the newest timeline. The
    # others have not noticed a failover.
    primary = max(primaries, key=lambda answer: answer.timeline)
    followers = {row["name"]: row for row in primary.followers}
    for seen in found:
        if seen.address == primary.address:
            _check_primary(seen, primary)
        elif seen.role == "primary":
            seen.add_problem(
                f"This server is a second primary, and {primary.address} was promoted more "
                "recently. Stop this one."
            )
        else:
            seen.there = followers.pop(seen.here.get("name", seen.name), {})
            if seen.name in primary.changing:
                seen.is_changing, seen.state, seen.problems = True, "green", []
            else:
                _check_standby(seen, primary)
    for row in followers.values():
        stranger = ServerStatus(row["name"], "gone", str(row["address"] or "-"), there=row)
        for sentence in row["problems"]:
            stranger.add_problem(sentence, row["state"])
        found.append(stranger)


def _check_primary(seen: ServerStatus, primary: _ServerReport) -> None:
    waited_for = any(row["sync_state"] in ("sync", "quorum") for row in primary.followers)
    if primary.needs_standby and not waited_for:
        seen.add_problem(
            "Writes are blocked, because no synchronous standby is connected. Start a standby."
        )
    able = [row for row in primary.followers if not row["is_lag_tolerant"]]
    if not any(row["link"] == "streaming" for row in able):
        remedy = "Start one of its standbys" if able else "Run `saferoute replicas add`"
        seen.add_problem(f"No standby could take over if this primary failed. {remedy}.")


def _check_standby(seen: ServerStatus, primary: _ServerReport) -> None:
    for sentence in seen.there.get("problems", []):
        seen.add_problem(sentence, seen.there["state"])
    if seen.timeline is not None and seen.timeline < primary.timeline:
        seen.add_problem(
            f"This standby has not followed the last failover: it is on timeline {seen.timeline}, "
            f"and the primary on {primary.timeline}. See docs/how-to/look-after-replicas.md."
        )


def _query_server(
    host: str, port: int, name: str, is_analysts: bool, all_names: list[str]
) -> _ServerReport:
    values = settings()
    # Connect to the analysts' standby as the admin, because its pg_hba.conf rejects the owner role.
    known = values.admin_conninfo if is_analysts else values.owner_conninfo
    if is_analysts:
        password("admin_password")
    where = psycopg.conninfo.make_conninfo(
        known,
        host=host,
        port=port,
        target_session_attrs="any",
        connect_timeout=3,
        application_name="saferoute replicas",
    )
    with (
        psycopg.connect(where, autocommit=True) as connection,
        connection.cursor(row_factory=dict_row) as cursor,
    ):
        cursor.execute(
            "select set_config('saferoute.lag_tolerant_replicas', %s, false)",
            [values.lag_tolerant_replicas],
        )
        row = cursor.execute(
            "select is_standby, timeline, current_setting('cluster_name') as name,"
            " current_setting('synchronous_standby_names') <> '' as needs_standby"
            " from ops.wal_position()"
        ).fetchone()
        assert row is not None
        follows = cursor.execute("select * from ops.replay_health").fetchone()
        followers = cursor.execute("select * from ops.replication_health").fetchall()
        changing = [each for (each,) in connection.execute(_CHANGING, [all_names])]
    return _ServerReport(
        address=f"{host}:{port}",
        name=(follows or row)["name"] or name,
        timeline=row["timeline"],
        is_standby=row["is_standby"],
        needs_standby=row["needs_standby"],
        follows=follows,
        followers=followers,
        changing=changing,
    )


def _megabytes(size: int | None) -> str | None:
    return None if size is None else f"{size / _MEGABYTE:,.1f}"
