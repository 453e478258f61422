"""`saferoute check`: the go-live checklist, on any kind of installation."""

import shlex
import socket
import ssl
from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict
from datetime import UTC, datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

import httpx
import psycopg
import typer
from rich.console import Console
from rich.markup import escape

from common import signing_keys
from common.settings import Settings, environment_file, settings
from ops import console, upkeep
from ops.backups import health as backup_health
from ops.backups import pgbackrest
from ops.demo import city as demo_city
from ops.errors import OperatorError
from ops.install import checks
from ops.install.findings import Finding, Level
from ops.local import environment, public, service
from ops.local.profile import Profile, find_profile
from ops.people import expiry

Verdicts = Iterator[tuple[Level, str]]
_TIMEOUT_S = 10
_RENEW_BEFORE = timedelta(days=14)
_CRIMES_AGING = timedelta(days=120)
"""Warn if a city's newest crime data are older than this. The limit is four months, because police
forces publish up to three months late.
"""
_CRIMES_TOO_OLD = timedelta(days=400)
"""Report a problem if a city's newest crime data are older than this. The limit is over a year,
because some police forces publish only once a year.
"""
_PROVIDERS = "see docs/how-to/message-providers.md"
_MARKS = {"ok": "[green]ok     [/]", "warning": "[yellow]warning[/]", "problem": "[red]PROBLEM[/]"}
_CITIES = """
select name, (upper(core.city_data_period(city_id)) at time zone time_zone - interval '1 s')::date
from core.cities order by name
"""


def check(as_json: console.AsJson = False) -> None:
    """Run the go-live checklist. It changes nothing, and exits with 1 if there is a problem.

    It checks secrets, the public address and its certificate, a provider for each channel, backups,
    retention, the age of crimes and maps, feeds, emergency numbers, pg_dump, Redis and the route
    engine. A warning points out a limitation that you may choose to accept. The command sends no
    messages, so test the providers with a drill (a rehearsal of a call for help).
    """
    found = findings()
    problems = sum(finding.level == "problem" for finding in found)
    if as_json:
        console.show([asdict(finding) for finding in found], as_json)
    else:
        show(found)
        typer.echo(f"\nProblems: {problems or 'none'}.")
    if problems:
        raise typer.Exit(1)


def findings() -> list[Finding]:
    """Run every check. A check that fails to run counts as a problem, and the rest continue."""
    values = settings()
    ours: dict[str, Callable[[Settings], Verdicts]] = {
        "secrets": _secrets,
        "public address": _public_address,
        "database": _database,
        "SMS": _sms,
        "calls": _calls,
        "e-mail": _email,
        "push": _push,
        "backups": _backups,
        "retention": _retention,
        "crime data": _crime_data,
        "feeds": _feeds,
        "emergency": _emergency_numbers,
        "availability": _availability,
    }
    found = []
    for subject, examine in ours.items():
        try:
            found += [Finding(subject, level, text) for level, text in examine(values)]
        except (OperatorError, psycopg.Error, OSError) as error:
            reason = str(error).partition("\n")[0]
            found.append(Finding(subject, "problem", f"cannot be checked: {reason}"))
    found += checks.pg_dump(values) + checks.redis(values) + checks.route_engine()
    return found + checks.server_log(values)


def show(found: Sequence[Finding]) -> None:
    """Print one line for each finding."""
    output = Console(soft_wrap=True, highlight=False, emoji=False)
    for finding in found:
        output.print(f"{_MARKS[finding.level]}  {finding.subject:<14}  {escape(finding.text)}")


def _secrets(values: Settings) -> Verdicts:
    file = environment_file()
    faults = {
        "SAFEROUTE_JWT_SECRET is set, and whoever has it can act as anybody: remove it": (
            values.jwt_secret is not None
        ),
        "SAFEROUTE_OUTBOX_DIRECTORY is set, so codes and alerts may go to files: remove it": (
            values.outbox_directory is not None
        ),
        "SAFEROUTE_LOOPBACK_ENDPOINTS lets webhooks reach this machine: remove it": (
            values.loopback_endpoints
        ),
        "SAFEROUTE_AI_PROVIDER is the stand-in, which makes its texts up: remove it": (
            values.ai_provider == "stand-in"
        ),
        "SAFEROUTE_SESSION_SECRET is not set, so nobody can sign in": values.session_secret is None,
        f"every user of this machine can read {file}: chmod 600 it": (
            file.is_file() and bool(file.stat().st_mode & 0o004)
        ),
        # Skip this check for a cluster (`patroni_port` is set), because its signing keys are on the
        # cluster's hosts and not on the operator's machine.
        "there is no signing key, so nobody can sign in: run `saferoute keys rotate`": (
            values.patroni_port is None and not _key_ids(values)
        ),
    }
    yield from (("problem", text) for text, applies in faults.items() if applies)
    if not any(faults.values()):
        yield "ok", "no setting for development is on"


def _public_address(values: Settings) -> Verdicts:
    url = values.public_url
    # For a cluster, the settings on the operator's machine lack the URL, so query the database.
    if url is None:
        with upkeep.connect() as connection:
            ((url,),) = connection.execute("select public_url from core.site").fetchall()
    if not public.is_reached_by_others(url):
        how = "SAFEROUTE_PUBLIC_URL" if _profile() is None else "`stack up --public`"
        yield "problem", f"{url} opens on this machine only: give your domain to {how}"
    elif not url.startswith("https://"):
        yield "problem", f"{url} has no HTTPS, so positions travel unencrypted"
    else:
        yield from examine_site(url, _key_ids(values))


def examine_site(url: str, key_ids: set[str]) -> Verdicts:
    """Check that an HTTPS address leads to this platform, and that its certificate is not expiring.

    The platform is recognised by finding one of `key_ids` in the JWKS that the address serves.
    """
    host, trust = urlsplit(url).hostname, ssl.create_default_context()
    try:
        with httpx.Client(verify=trust, timeout=_TIMEOUT_S) as client:
            answer = client.get(f"{url}/.well-known/jwks.json")
            tls = answer.extensions["network_stream"].get_extra_info("ssl_object")
            certificate: dict[str, Any] = (tls and tls.getpeercert()) or {}
        shown = {key["kid"] for key in answer.raise_for_status().json()["keys"]}
    except httpx.HTTPStatusError as error:
        yield "problem", f"{url} answers {error.response.status_code}: does it lead here?"
    except httpx.HTTPError as error:
        yield "problem", _why_unreached(url, error)
    except (ValueError, KeyError, TypeError):
        yield "problem", f"{url} is another site: point {host} at this platform"
    else:
        if key_ids and not key_ids & shown:
            yield "problem", f"{url} is another Safe Route: point {host} at this platform"
            return
        yield "ok", f"{url} leads here"
        if certificate:
            end = datetime.fromtimestamp(ssl.cert_time_to_seconds(certificate["notAfter"]), UTC)
            if end - datetime.now(UTC) < _RENEW_BEFORE:
                yield "problem", f"its certificate expires on {end:%Y-%m-%d}: renew it"
            else:
                yield "ok", f"its certificate is valid until {end:%Y-%m-%d}"


def _why_unreached(url: str, error: BaseException) -> str:
    cause: BaseException | None = error
    while cause is not None:
        if isinstance(cause, ssl.SSLCertVerificationError):
            return f"browsers refuse the certificate of {url}: {cause.verify_message}"
        if isinstance(cause, socket.gaierror):
            return f"{urlsplit(url).hostname} has no address in the DNS"
        cause = cause.__cause__ or cause.__context__
    return f"{url} does not answer ({error}): check the DNS record and the firewall"


def _database(values: Settings) -> Verdicts:
    with upkeep.connect() as connection:
        site = connection.execute("select public_url, allows_local_webhooks from core.site")
        ((links, allows_local_webhooks),) = site.fetchall()
        red = "select parent::text from ops.partition_health where state = 'red'"
        tables = ", ".join(name for (name,) in connection.execute(red))
    faults = {
        f"links in messages begin with {links}: run `saferoute migrate`": (
            values.public_url not in (None, links)
        ),
        "core.site.allows_local_webhooks lets webhooks reach this machine: set it to false": (
            allows_local_webhooks
        ),
        f"the partitions of {tables} are red: see `saferoute partitions health`": bool(tables),
    }
    yield from (("problem", text) for text, applies in faults.items() if applies)
    if not any(faults.values()):
        yield "ok", f"it takes writes, and links in messages begin with {links}"


def _channel(values: Settings, names: Sequence[str], level: Level, effect: str) -> Verdicts:
    missing = [f"SAFEROUTE_{name.upper()}" for name in names if not getattr(values, name)]
    if missing:
        yield level, f"no provider, so {effect}: set {', '.join(missing)} ({_PROVIDERS})"
    else:
        yield "ok", "a provider is set"


def _sms(values: Settings) -> Verdicts:
    names = ("twilio_account_sid", "twilio_auth_token", "twilio_number")
    return _channel(values, names, "problem", "no code or alert reaches a phone")


def _calls(values: Settings) -> Verdicts:
    can_call = (values.twilio_number or "+").startswith("+") and not values.twilio_voice_number
    number = "twilio_number" if can_call else "twilio_voice_number"
    names = ("twilio_account_sid", "twilio_auth_token", number)
    return _channel(values, names, "problem", "no call wakes a contact")


def _email(values: Settings) -> Verdicts:
    return _channel(values, ("smtp_url", "mail_from"), "problem", "no code or alert is mailed")


def _push(values: Settings) -> Verdicts:
    names = ("vapid_private_key", "vapid_contact")
    yield from _channel(values, names, "problem", "browsers show no notification")
    if values.fcm_service_account is None:
        yield from _channel(values, ("fcm_service_account",), "warning", "native apps show none")


def _backups(values: Settings) -> Verdicts:
    if values.own_servers:
        yield "warning", "they are your provider's job: turn them on, and restore one once"
        return
    if values.backup_config is None and values.patroni_port is not None:
        yield "warning", "only the hosts see them: run `saferoute backup health` on the primary's"
        return
    health = backup_health.read(pgbackrest.open_repository())
    level: Level = "problem" if health.state == "red" else "warning"
    yield from ((level, sentence) for sentence in health.problems)
    profile = _profile()
    if profile and profile.destination.url == "local":
        yield "problem", "they are on this machine, and lost with it: use `stack up --backup-to`"
    elif not health.problems:
        newest = health.facts["newest backup ended"]
        place = f", at {profile.destination.url}" if profile else ""
        yield "ok", f"the newest is of {newest:%Y-%m-%d %H:%M} UTC{place}"


def _retention(_: Settings) -> Verdicts:
    with upkeep.connect() as connection:
        positions = expiry.rules(connection)["positions"]
    if positions.waits_for_choice:
        how = "`saferoute retention set --archive-days N --dry-run`, with 0 for no archives"
        yield "problem", f"positions, walks and alerts are kept for ever until you decide: {how}"
    elif positions.kept_for is None:
        yield "warning", "positions are kept for ever: set a retention in partman.part_config"
    else:
        yield "ok", f"positions are deleted after {positions.kept_for} (`saferoute retention show`)"


def _crime_data(_: Settings) -> Verdicts:
    with upkeep.connect() as connection:
        cities = connection.execute(_CITIES).fetchall()
    if not cities:
        yield "problem", "there is no city, so there are no routes: `saferoute import osm`"
    for name, until in cities:
        if name == demo_city.NAME:
            yield "problem", f"{name} is the made-up demo city"
        elif until is None:
            yield "warning", f"{name} has no crimes, so risk is unknown: `saferoute import crime`"
        else:
            age = datetime.now(UTC).date() - until
            text = f"{name} has crimes until {until:%Y-%m-%d}, {max(age.days, 0):,} days ago"
            if age <= _CRIMES_AGING:
                yield "ok", text
            else:
                level: Level = "problem" if age > _CRIMES_TOO_OLD else "warning"
                yield level, f"{text}: import newer ones"


def _feeds(_: Settings) -> Verdicts:
    with upkeep.connect() as connection:
        [(problems,)] = connection.execute(
            "select says from ops.concerns() where concern = 'feeds'"
        )
    yield from (("warning", sentence) for sentence in problems)
    if not problems:
        yield "ok", "no feed fails or has stopped growing, and no map is over a year old"


def _emergency_numbers(_: Settings) -> Verdicts:
    query = """select c.name from core.cities as c, core.city_facts(c) as f
        where f.emergency_number is null order by c.name"""
    with upkeep.connect() as connection:
        cities = connection.execute(query).fetchall()
    for (name,) in cities:
        how = f"`saferoute cities set {shlex.quote(name)} --emergency-number NUMBER`"
        yield "problem", f"{name} has no emergency number: run {how}"
    if not cities:
        yield "ok", "every city has an emergency number"


def _availability(_: Settings) -> Verdicts:
    profile = _profile()
    if profile is None:
        return
    supervisor = profile.supervisor
    running = [each.name for each in supervisor.processes() if each.pid] if supervisor.runs else []
    if down := [name for name in profile.programs if name not in running]:
        yield "problem", f"down: {', '.join(down) if running else 'everything'}"
    if service.is_meant() and service.is_enabled():
        yield "ok", f"{service.UNIT} starts with the machine"
    elif supervisor.is_in_foreground and not service.is_meant():
        yield "warning", "make sure that `saferoute run all` starts again after a reboot"
    else:
        yield "problem", "nothing starts it after a reboot: that needs `--public` and systemd"
    if not profile.replicas:
        text = "no standby: while PostgreSQL restarts or is restored, no call for help is taken"
        yield "warning", f"{text} (`saferoute replicas add`)"
    text = "one machine: if it dies, no walk is watched, and the last minutes of data may be lost"
    yield "warning", f"{text}; only the cluster survives that"


def _profile() -> Profile | None:
    return find_profile() if "SAFEROUTE_SERVERS" in environment.read(environment_file()) else None


def _key_ids(values: Settings) -> set[str]:
    try:
        return {key.kid for key in signing_keys.read(values.signing_keys_directory)}
    except (OSError, ValueError):
        return set()
