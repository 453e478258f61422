"""Checks of the running platform: its database, programs, workers and recent messages."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import psycopg

from common.providers.senders import senders
from common.settings import Settings
from ops.database.backups import unrepaired
from ops.database.schema import drift, installed, sources
from ops.deployment import cluster_state
from ops.deployment.checklist.context import (
    FOR_GOING_LIVE,
    OLD_SCHEMA,
    Verdicts,
    connect,
    lacks_function,
    own_profile,
)
from ops.deployment.ha import replicas as members
from ops.deployment.install.findings import Finding, Level
from ops.deployment.local import redis_nodes, service
from ops.servers.processes import answers

_CONCERNS = {
    "workers": ("workers", "no task, watched walk or alert waits for a worker"),
    "undelivered_alerts": ("alerts", "no message about an alert is late or was given up"),
    "feeds": ("feeds", "no feed fails or has stopped growing, and no map is over a year old"),
    "vacuum": ("vacuum", "no old transaction, standby or slot holds it back"),
}
"""The subject and the "ok" text of the rows of `ops.concerns()` that are always shown. Other rows
are shown only while they are red.
"""
_SELF_TEST = "select passed_at, age_s, duration_s, problem from ops.self_test"
# A restore resets its settings for the recovery, which have no effect on a primary.
_PENDING_RESTART = """
select string_agg(name, ', ') from pg_settings
where pending_restart and name !~ '^(recovery_target|hot_standby)'
"""
_TABLESPACES = "select spcname from pg_tablespace where pg_tablespace_location(oid) like '/%'"
_FAILURES_IN_A_ROW = 3
"""A channel is broken if its last messages failed for this many recipients. One or two failures may
be mistyped addresses.
"""
_MESSAGES = """
with recent as (
    select channel, md5(address) as recipient, created_at as queued_at, error,
        status = 'failed' or (sent_at is null and error is not null) as has_failed
    from core.outbound_messages
    where created_at > now() - interval '1 hour' and (sent_at is not null or error is not null)
        and (error like 'withheld %') is not true
    union all
    select channel, encode(address_digest, 'hex'), queued_at, error,
        state = 'failed' or sent_at is null
    from core.alert_deliveries
    where queued_at > now() - interval '1 hour' and (sent_at is not null or error is not null)
        and channel <> 'live' and state <> 'cancelled'
), marked as (
    select *, queued_at > coalesce(
        max(queued_at) filter (where not has_failed) over (partition by channel), '-infinity'
    ) as is_after_last_success
    from recent
)
select channel, count(*), count(*) filter (where has_failed),
    count(distinct recipient) filter (
        where is_after_last_success and error not in ('channel not configured', 'endpoint gone')
    ),
    (array_agg(error order by queued_at desc) filter (where has_failed))[1]
from marked group by channel order by channel
"""


def database(values: Settings) -> Verdicts:
    """Check that the primary answers, and that its site settings are fit for the public."""
    with connect() as connection:
        site = connection.execute("select public_url, allows_local_webhooks from core.site")
        ((links, allows_local_webhooks),) = site.fetchall()
        ((pending,),) = connection.execute(_PENDING_RESTART).fetchall()
    has_other_links = values.public_url not in (None, links)
    if has_other_links:
        text = f"message links begin with {links}, not SAFEROUTE_PUBLIC_URL"
        yield "problem", f"{text}: run `saferoute migrate`"
    if allows_local_webhooks:
        text = "core.site.allows_local_webhooks lets webhooks reach this machine: set it to false"
        yield "problem", text, FOR_GOING_LIVE
    elif not has_other_links:
        yield "ok", f"the database accepts writes, and links in messages begin with {links}"
    if pending:
        yield "warning", f"PostgreSQL must restart to apply {pending}: see docs/how-to/upgrade.md"


def schema(_: Settings) -> Verdicts:
    """Compare the database's schema with what was installed."""
    with connect() as connection:
        if not drift.has_record(connection) and installed.outdated(connection, sources.files()):
            yield "warning", "the installed schema is not recorded yet: run `saferoute migrate`"
        elif found := drift.differences(connection):
            yield "problem", drift.summary(found)
        else:
            yield "ok", "nothing that was installed is missing or altered"


def own_changes(_: Settings) -> Verdicts:
    """Name a DBA's own objects, rights and settings that are unsafe or cannot be honoured."""
    with connect() as connection:
        if lacks_function(connection, "ops.own_changes"):
            yield "warning", OLD_SCHEMA
            return
        found = connection.execute("select level, says from ops.own_changes()").fetchall()
        spaces = connection.execute(_TABLESPACES).fetchall() if own_profile() else []
        alarms = unrepaired.alarms(connection)
    for table, count in alarms.items():
        text = (
            f"open {table} were closed or deleted by hand in the last day ({count:,}). If that was "
            "a mistake, repair it now: see docs/how-to/back-up-and-restore.md"
        )
        found.append(("warning", text))
    for (name,) in spaces:
        text = (
            f"every standby and restored copy on this machine would share the folder of the "
            f"tablespace {name} with the primary. Move its tables back, and drop it: see "
            "docs/how-to/keep-partitions-healthy.md"
        )
        found.append(("problem", text))
    yield from found or [("ok", "no added object, right or setting endangers alerts or privacy")]


def clock_steps() -> list[str]:
    """Return a sentence if the primary's clock has stepped lately. An old schema notes no steps."""
    with suppress(psycopg.errors.UndefinedFunction), connect() as connection:
        return [says for (says,) in connection.execute("select ops.clock_step()") if says]
    return []


def concerns(_: Settings) -> Iterator[Finding]:
    """Report what the operator's page shows: red as a problem, and yellow as a warning."""
    with connect() as connection:
        rows = connection.execute("select concern, state, says, manual from ops.concerns()")
        found = sorted(rows.fetchall())
        ((passed_at, age_s, duration_s, failure),) = connection.execute(_SELF_TEST).fetchall()
    for sentence in clock_steps():
        yield Finding("clock", "warning", f"{sentence} (docs/explanations/clock.md)")
    for concern, state, says, manual in found:
        subject, all_is_well = _CONCERNS.get(concern, (concern.replace("_", "-"), None))
        if state == "red" or (state == "yellow" and all_is_well):
            # "services" is also red for one user's dead webhook. Our providers have probes.
            level: Level = "problem" if state == "red" and concern != "services" else "warning"
            yield Finding(subject, level, f"{' '.join(says)} (docs/{manual}.md)")
        elif all_is_well:
            yield Finding(subject, "ok", all_is_well)
        elif concern == "self_test":
            if failure:
                yield Finding(subject, "warning", f"the last test failed. {failure}")
            elif passed_at is None:
                yield Finding(
                    subject, "warning", "no test alarm has arrived yet: check again in two minutes"
                )
            else:
                text = f"the last test alarm arrived {age_s:.0f} s ago, and took {duration_s:.1f} s"
                yield Finding(subject, "ok", text)


def messages(_: Settings) -> Verdicts:
    """Report the codes, invitations and messages about alerts that failed in the last hour."""
    with connect() as connection:
        rows = connection.execute(_MESSAGES).fetchall()
    for channel, tried, failed, in_a_row, error in rows:
        text = (
            f"{failed:,} of {tried:,} messages by {channel} failed in the last hour, most "
            f'recently with "{error}"'
        )
        # A webhook is a user's own server, so its failures say nothing about ours.
        if in_a_row >= _FAILURES_IN_A_ROW and channel != "webhook":
            yield (
                "problem",
                f"{text}, and none was sent since: see docs/how-to/message-providers.md",
            )
        elif failed:
            yield "warning", text
    if not any(row[2] for row in rows):
        yield "ok", f"{sum(row[1] for row in rows):,} sent in the last hour, and none failed"


def sender_limits(values: Settings) -> Verdicts:
    """Ask for the rate of each sender of SMS and calls, and name limits that apply to no sender."""
    known = {(each.channel, each.provider) for each in senders(values)}
    with connect() as connection:
        if connection.execute("select to_regclass('core.senders')").fetchone() == (None,):
            return  # The check of the schema asks for the migration.
        query = "select channel, provider, per_second from core.senders where is_limited"
        rates = {(channel, provider): rate for channel, provider, rate in connection.execute(query)}
    manual = "docs/how-to/message-providers.md#state-the-limits-of-your-senders"
    for channel, provider in sorted(known | rates.keys()):
        name = f"{provider} ({channel})"
        if (channel, provider) not in known:
            yield "warning", f"ops.senders has limits for {name}, which is not set up: see {manual}"
        elif rate := rates.get((channel, provider)):
            text = f"{name} sends {rate:g} a second, and the most urgent message leaves first"
            yield "ok", f"{text}. If it is faster, raise per_second in ops.senders: see {manual}"
        elif channel in ("sms", "voice") and provider != "outbox":
            harm = "so a new SOS can wait in its queue behind repeats"
            remedy = f"State its rate and other limits in ops.senders: see {manual}"
            yield "warning", f"the rate of {name} is unknown, {harm}. {remedy}"


def failover(values: Settings) -> Verdicts:
    """Check that Patroni answers in a cluster. The database's own views cannot show that."""
    if values.patroni_port is None:
        return
    if members.has_leader():
        yield "ok", "Patroni answers, and has a leader"
        if members.lag_prevents_failover():
            harm = "a short stall of replication can prevent a failover"
            manual = "docs/how-to/upgrade.md#from-110"
            yield "warning", f"maximum_lag_on_failover is so low that {harm}: see {manual}"
    else:
        yield "problem", "Patroni is silent or has no leader: see `saferoute replicas status`"


def hosts(_: Settings) -> Verdicts:
    """Check that the processes on all hosts of a cluster are ready."""
    found = cluster_state.readiness()
    down: dict[str | None, list[str]] = {}
    for member, is_ready in found:
        if not is_ready:
            down.setdefault(member.host, []).append(member.program)
    remedy = "Start them, or remove a lost host (docs/how-to/scale-out.md)"
    for host, programs in down.items():
        yield "problem", f"these programs on {host} are down: {', '.join(programs)}. {remedy}"
    if found and not down:
        yield "ok", f"all {len(found)} processes are ready"


def availability(_: Settings) -> Verdicts:
    """Check that the programs of a local installation run, and start again after a reboot."""
    profile = own_profile()
    if profile is None:
        return
    supervisor = profile.supervisor
    running = [each.name for each in supervisor.processes() if each.pid] if supervisor.runs else []
    if down := [name for name in profile.programs if name not in running]:
        names = ", ".join(down) if running else "everything"
        yield (
            "problem",
            (
                f"these programs are down: {names}. See `saferoute stack logs`, and run "
                "`saferoute stack up`"
            ),
        )
    for sentence in redis_nodes.notices(profile):
        yield "problem", sentence
    urls = {
        each.name: each.ready_url
        for each in profile.processes
        if each.name in running and each.ready_url
    }
    with ThreadPoolExecutor() as pool:
        is_ready = dict(zip(urls, pool.map(answers, urls.values()), strict=True))
    if stuck := [name for name in urls if not is_ready[name]]:
        yield "problem", f"running, but not ready: {', '.join(stuck)}. See `saferoute stack logs`"
    if service.is_meant() and service.is_enabled():
        yield "ok", f"{service.UNIT} starts with the machine"
    elif supervisor.is_in_foreground and not service.is_meant():
        yield (
            "warning",
            "make sure that `saferoute run all` starts again after a reboot",
            FOR_GOING_LIVE,
        )
    else:
        yield (
            "problem",
            (
                "nothing starts the platform after a reboot: use `saferoute stack up --public URL` "
                "on a machine with systemd"
            ),
            FOR_GOING_LIVE,
        )
    if not profile.replicas:
        text = (
            "there is no standby database, so an SOS fails while PostgreSQL restarts or is restored"
        )
        yield "warning", f"{text}: run `saferoute replicas add`", FOR_GOING_LIVE
    text = (
        "everything runs on one machine: if it fails, no walk is watched, and the last minutes of "
        "data may be lost"
    )
    yield "warning", f"{text}. To survive that, run a cluster (deploy/README.md)", FOR_GOING_LIVE
