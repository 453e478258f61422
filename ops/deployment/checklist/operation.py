"""Checks of the running platform: its database, its senders and its availability."""

from common.providers.senders import senders
from common.settings import Settings
from ops.database.backups import unrepaired
from ops.database.schema import drift, installed, sources
from ops.deployment.checklist.context import FOR_GOING_LIVE, Verdicts, connect, own_profile
from ops.deployment.ha import replicas as members
from ops.deployment.local import redis_nodes, service

# A restore resets its settings for the recovery, which have no effect on a primary.
_PENDING_RESTART = """
select string_agg(name, ', ') from pg_settings
where pending_restart and name !~ '^(recovery_target|hot_standby)'
"""
_TABLESPACES = "select spcname from pg_tablespace where pg_tablespace_location(oid) like '/%'"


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


def sender_limits(values: Settings) -> Verdicts:
    """Ask for the rate of each sender of SMS and calls, and name limits that apply to no sender."""
    known = {(each.channel, each.provider) for each in senders(values)}
    with connect() as connection:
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
            manual = "docs/explanations/faults.md#why-acknowledged-writes-survive"
            yield "warning", f"maximum_lag_on_failover is so low that {harm}: see {manual}"
    else:
        text = "Patroni is silent or has no leader, as it is while etcd lacks its quorum"
        yield "problem", f"{text}: see `saferoute replicas status`"


def availability(_: Settings) -> Verdicts:
    """Check that a local installation survives a reboot or the failure of a server."""
    profile = own_profile()
    if profile is None:
        return
    for sentence in redis_nodes.notices(profile):
        yield "problem", sentence
    if service.is_meant() and service.is_enabled():
        yield "ok", f"{service.UNIT} starts with the machine"
    elif profile.supervisor.is_in_foreground and not service.is_meant():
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
