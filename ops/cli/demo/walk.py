"""`saferoute demo walk`: simulate a watched journey and an SOS call, using the public API.

Robin takes the safest route through the most recently imported city. Sam has an account, watches
live, and is alerted in the app and by SMS. Alex has no account and gets an e-mail. Messages are
written to the local installation's outbox folder, so no real person is contacted.
"""

import asyncio
import contextlib
import re
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from math import ceil, cos, hypot, radians
from typing import Annotated, Any
from uuid import uuid4

import typer
from rich.console import Console
from rich.table import Table

from common.settings import settings
from ops.cli.demo.people import Mail, Person
from ops.deployment.local.profile import find_profile
from ops.loading import first_route
from ops.shared.console import print_table
from ops.shared.errors import OperatorError
from ops.shared.progress import bar
from saferoute_client import Alert, LiveClient, Position

_STEPS = 24
_SECONDS = 12
"""The simulated walk's duration in seconds, with --speed 1."""
_APART_M = 40
_TOKEN = re.compile(r"#([A-Za-z0-9_-]{43})")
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
    with (
        Person("Robin", "+442079460101", profile.url, mail) as robin,
        Person("Sam", "+442079460102", profile.url, mail) as sam,
    ):
        _meet(robin, sam, mail)
        trip, answer = first_route.ask(profile.url, values.owner_conninfo, city)
        asyncio.run(_play(profile.url, robin, sam, trip, answer["features"][-1], speed))


def _meet(robin: Person, sam: Person, mail: Mail) -> None:
    """Sign in Robin and Sam, and make Sam and Alex accepted contacts of Robin."""
    robin.sign_in()
    sam.sign_in()
    there = {contact["name"] for contact in robin.call("my_contacts")}
    for name, channel, address in (
        ("Sam", "sms", sam.phone),
        ("Alex", "email", "alex@wexbourne.org"),
    ):
        if name in there:
            continue
        since = time.time()
        robin.call(
            "add_contact",
            contact_id=str(uuid4()),
            name=name,
            channel=channel,
            address=address,
            from_name="Robin",
        )
        found = _TOKEN.search(mail.wait(address, since))
        if found is None:
            raise OperatorError(
                f"the demo's invitation to {name} has no link: run `saferoute check`"
            )
        sam.call("accept_contact", token=found[1])
        if name == "Sam":
            sam.call("connect_contact", token=found[1])
    _console.print("Sam and Alex have agreed to be Robin's emergency contacts.")


async def _play(
    url: str,
    robin: Person,
    sam: Person,
    trip: dict[str, float],
    way: dict[str, Any],
    speed: float,
) -> None:
    live = f"ws{url.removeprefix('http')}/live"
    journey_id, alert_id = str(uuid4()), str(uuid4())
    robin.call("start_journey", journey_id=journey_id, **trip)
    soon = datetime.now(UTC) + timedelta(minutes=30)
    robin.call("watch_journey", journey_id=journey_id, expected_at=soon.isoformat())
    link = robin.call("share_journey", journey_id=journey_id)["link"]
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
            async for message in watcher.watch(f"user:{person.user_id}"):
                if isinstance(message, Alert) and message.alert_id == alert_id:
                    told.setdefault((person.name, message.event), time.time())
                    await watcher.ack(message.seq)

    watchers = [
        asyncio.create_task(watching)
        for watching in (watch_the_walk(), watch_for_alerts(robin), watch_for_alerts(sam))
    ]
    try:
        await _wait_until(watched.is_set)
        await _walk(robin, journey_id, way, speed)
        await _wait_until(lambda: len(seen) == _STEPS)
        await asyncio.to_thread(robin.call, "check_in", journey_id=journey_id)
        _console.print(
            f"Robin walked {way['properties']['length_m']:,.0f} m, the safest way there is; Sam "
            f"saw {len(seen)} of {_STEPS} positions live. Robin checked in: all is well."
        )
        lon, lat = way["geometry"]["coordinates"][-1][:2]
        called = time.time()
        is_drill = await asyncio.to_thread(_call_for_help, robin, alert_id, journey_id, lon, lat)
        kind = (
            "a rehearsal, marked as one everywhere" if is_drill else "messages stay in the outbox"
        )
        _console.print(f"[bold]Robin is asking for help[/] ({kind}).")
        status = await asyncio.to_thread(_wait_for_deliveries, robin, alert_id)
        await _wait_until(lambda: ("Sam", "raised") in told)
        await asyncio.to_thread(sam.call, "acknowledge_alert", alert_id=alert_id)
        await _wait_until(lambda: ("Robin", "acknowledged") in told)
        await asyncio.to_thread(robin.call, "resolve_alert", alert_id=alert_id)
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
    await asyncio.to_thread(robin.call, "end_journey", journey_id=journey_id)
    _show(status, told, called)


async def _walk(robin: Person, journey_id: str, way: dict[str, Any], speed: float) -> None:
    """Post positions along the route, much faster than real time."""
    places = _places(way["geometry"]["coordinates"])
    with bar("Robin walks", _STEPS) as move:
        for step in range(_STEPS):
            first, last = (round(part * len(places) / _STEPS) for part in (step, step + 1))
            now = datetime.now(UTC)
            points = [
                {
                    "recorded_at": (now - timedelta(milliseconds=last - nth)).isoformat(),
                    "lon": places[nth][0],
                    "lat": places[nth][1],
                    "speed_mps": 1.3,
                }
                for nth in range(first, last)
            ]
            await asyncio.to_thread(
                robin.call, "record_points", journey_id=journey_id, points=points
            )
            move(1)
            await asyncio.sleep(_SECONDS / _STEPS / speed)


def _places(corners: list[list[float]]) -> list[tuple[float, float]]:
    """Interpolate points along the route, close enough not to be rejected as GPS jumps."""
    places = [(corners[0][0], corners[0][1])]
    for (lon, lat, *_), (next_lon, next_lat, *_) in pairwise(corners):
        metres = 111_320 * hypot((next_lon - lon) * cos(radians(lat)), next_lat - lat)
        parts = max(ceil(metres / _APART_M), ceil(_STEPS / (len(corners) - 1)))
        places += [
            (lon + (next_lon - lon) * part / parts, lat + (next_lat - lat) * part / parts)
            for part in range(1, parts + 1)
        ]
    return places


def _call_for_help(robin: Person, alert_id: str, journey_id: str, lon: float, lat: float) -> bool:
    """Raise a drill (a practice alert), and return True.

    If the daily limit of three drills is used up, raise a real SOS alert instead and return False.
    """
    where = {"alert_id": alert_id, "journey_id": journey_id, "lon": lon, "lat": lat}
    try:
        robin.call("raise_drill", **where)
    except OperatorError as error:
        if "SR046" not in str(error) and "SR070" not in str(error):
            raise
        robin.call("raise_sos", **where)
        return False
    return True


def _wait_for_deliveries(robin: Person, alert_id: str) -> dict[str, Any]:
    """Wait until no message of the alert is overdue, or time out. Return the alert's status."""
    deadline = time.monotonic() + _DELIVERY_TIMEOUT_S
    while True:
        status: dict[str, Any] = robin.call("alert_status", alert_id=alert_id)
        now = datetime.now(UTC)
        waits = [
            delivery
            for recipient in status["recipients"]
            for delivery in recipient["deliveries"]
            if delivery["state"] == "queued" and datetime.fromisoformat(delivery["due_at"]) < now
        ]
        if not waits or time.monotonic() > deadline:
            return status
        time.sleep(0.1)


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
