"""`saferoute demo walk`: simulate a watched journey and an SOS call, using the public API.

Robin takes the safest route through the most recently imported city. Sam has an account, watches
live, and is alerted in the app and by SMS. Alex has no account and gets an e-mail. Messages are
written to the local installation's outbox folder, so no real person is contacted.
"""

import asyncio
import contextlib
import time
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Annotated, Any
from uuid import uuid4

import typer
from rich.console import Console
from rich.table import Table

from common.settings import settings
from ops.cli.demo.mail import Mail
from ops.cli.demo.outing import LEAST_PLACES, Outing
from ops.cli.demo.people import Person, meet, run
from ops.deployment.local.profile import find_profile
from ops.loading import first_route
from ops.shared.console import print_table
from ops.shared.errors import OperatorError
from ops.shared.progress import bar
from saferoute_client import Alert, LiveClient, Position, SafeRouteError

_STEPS = LEAST_PLACES
_SECONDS = 12
"""The simulated walk's duration in seconds, with --speed 1."""
_DELIVERY_TIMEOUT_S = 30
_console = Console(highlight=False, soft_wrap=True)


def walk(
    speed: Annotated[float, typer.Option(min=0.1, help="Speed factor: 2 is twice as fast.")] = 1,
) -> None:
    """Simulate a watched walk and a call for help, and show who was notified when."""
    profile, values = find_profile(), settings()
    mail = Mail.of(values)
    city = first_route.newest_city(values.owner_conninfo)
    if city is None:
        raise OperatorError("no city is loaded: load the demo city with `saferoute demo`")
    trip, _ = first_route.ask(profile.url, values.owner_conninfo, city)
    run(_meet_and_play(profile.url, mail, trip, speed))


async def _meet_and_play(url: str, mail: Mail, trip: dict[str, float], speed: float) -> None:
    async with Person("Robin", url, mail) as robin, Person("Sam", url, mail) as sam:
        await meet(robin, sam, mail)
        _console.print("Sam and Alex have agreed to be Robin's emergency contacts.")
        await _play(url, await Outing.start(robin, trip), sam, speed)


async def _play(url: str, outing: Outing, sam: Person, speed: float) -> None:
    live = f"ws{url.removeprefix('http')}/live"
    robin, link, way = outing.walker, outing.link, outing.routes[-1]
    journey_id, alert_id = outing.walk.id, str(uuid4())
    _console.print(f"Watch Robin in a browser, as friends do: {link}")
    seen: list[Position] = []
    watched = asyncio.Event()
    told: dict[tuple[str, str], float] = {}

    async def watch_the_walk() -> None:
        async with LiveClient(live, token=link.partition("#")[2]) as watcher:
            async for message in watcher.watch(f"journey:{journey_id}"):
                if isinstance(message, Position):
                    seen.append(message)
                else:
                    watched.set()

    async def watch_for_alerts(person: Person) -> None:
        async with LiveClient(live, token=person.token) as watcher:
            async for message in watcher.watch(f"user:{person.api.auth.user_id()}"):
                if isinstance(message, Alert) and message.alert_id == alert_id:
                    told.setdefault((person.name, message.event), time.time())
                    await watcher.ack(message.seq)

    watchers = [
        asyncio.create_task(watching)
        for watching in (watch_the_walk(), watch_for_alerts(robin), watch_for_alerts(sam))
    ]
    try:
        await _wait_until(watched.is_set)
        await _walk(outing, speed)
        await _wait_until(lambda: len(seen) == _STEPS)
        await robin.call("check_in", journey_id=journey_id)
        _console.print(
            f"Robin walked {way['properties']['length_m']:,.0f} m, the safest way there is; Sam "
            f"saw {len(seen)} of {_STEPS} positions live. Robin checked in: all is well."
        )
        lon, lat = outing.position
        called = time.time()
        is_drill = await _call_for_help(robin, alert_id, journey_id, lon, lat)
        kind = (
            "a rehearsal, marked as one everywhere" if is_drill else "messages stay in the outbox"
        )
        _console.print(f"[bold]Robin is asking for help[/] ({kind}).")
        status = await _wait_for_deliveries(robin, alert_id)
        await _wait_until(lambda: ("Sam", "raised") in told)
        await sam.call("acknowledge_alert", alert_id=alert_id)
        await _wait_until(lambda: ("Robin", "acknowledged") in told)
        await robin.call("resolve_alert", alert_id=alert_id)
        await _wait_until(lambda: ("Sam", "resolved") in told)
    finally:
        for task in watchers:
            task.cancel()
        ends = await asyncio.gather(*watchers, return_exceptions=True)
    for failure in ends:
        if isinstance(failure, Exception):
            raise OperatorError(
                f"the demo lost its live connection ({failure!r}): see `saferoute status`"
            )
    await robin.call("end_journey", journey_id=journey_id)
    _show(status, told, called)


async def _walk(outing: Outing, speed: float) -> None:
    with bar("Robin walks", _STEPS) as move:
        for step in range(1, _STEPS + 1):
            await outing.advance_to(step * len(outing.places) // _STEPS)
            move(1)
            await asyncio.sleep(_SECONDS / _STEPS / speed)


async def _call_for_help(
    robin: Person, alert_id: str, journey_id: str, lon: float, lat: float
) -> bool:
    """Raise a drill (a practice alert), and return True.

    If the daily limit of three drills is used up, raise a real SOS alert instead and return False.
    """
    where = {"alert_id": alert_id, "journey_id": journey_id, "lon": lon, "lat": lat}
    try:
        await robin.call("raise_drill", **where)
    except SafeRouteError as error:
        if error.code not in ("SR046", "SR070"):
            raise
        await robin.call("raise_sos", **where)
        return False
    return True


async def _wait_for_deliveries(robin: Person, alert_id: str) -> dict[str, Any]:
    """Wait until no message of the alert is overdue, or time out. Return the alert's status."""
    deadline = time.monotonic() + _DELIVERY_TIMEOUT_S
    while True:
        status: dict[str, Any] = await robin.call("alert_status", alert_id=alert_id)
        now = datetime.now(UTC)
        waits = [
            delivery
            for recipient in status["recipients"]
            for delivery in recipient["deliveries"]
            if delivery["state"] == "queued" and datetime.fromisoformat(delivery["due_at"]) < now
        ]
        if not waits or time.monotonic() > deadline:
            return status
        await asyncio.sleep(0.1)


async def _wait_until(is_so: Callable[[], bool]) -> None:
    """Wait until `is_so()` is true, or give up silently after 10 s.

    Giving up needs no error, because the demo's final summary shows any live event that never
    arrived as missing.
    """
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(10):
            while not is_so():
                await asyncio.sleep(0.02)


def _show(status: dict[str, Any], told: dict[tuple[str, str], float], called: float) -> None:
    table = Table("who", "how", "status", "after the SOS", box=None, header_style="dim")
    table.columns[3].justify = "right"
    for recipient in status["recipients"]:
        for delivery in recipient["deliveries"]:
            if delivery["channel"] != "live":
                sent = delivery["sent_at"]
                after = datetime.fromisoformat(sent).timestamp() - called if sent else None
                _add(table, recipient["name"], delivery["channel"], delivery["state"], after)
    for name, event in (("Sam", "raised"), ("Robin", "acknowledged"), ("Sam", "resolved")):
        at = told.get((name, event))
        _add(table, name, "the app, live", f"shown: {event}", at - called if at else None)
    print_table(table)


def _add(table: Table, who: str, how: str, what: str, after: float | None) -> None:
    table.add_row(who, how, what, "-" if after is None else f"{after:.2f} s")
