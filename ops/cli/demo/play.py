"""The playground's story: Robin walks home, and the visitor decides how that ends."""

import asyncio
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from math import ceil, inf
from typing import Any

import psycopg
from psycopg.rows import dict_row

from common.settings import Settings
from ops.cli.demo.calls import RecordingTransport
from ops.cli.demo.mail import Mail
from ops.cli.demo.outing import Outing
from ops.cli.demo.people import Person, meet
from ops.loading import first_route
from ops.loading.demo.city import NAME as DEMO_CITY
from ops.shared.errors import OperatorError
from saferoute_client import SafeRouteError

_CHOICES = {
    "walking": ("arrive", "late", "sos"),
    **dict.fromkeys(("alarm", "answered"), ("safe",)),
    **dict.fromkeys(("idle", "arrived", "closed", "safe", "ended", "failed"), ("start",)),
}
"""The visitor's choices at each stage. The other stages pass by themselves."""
_TICK_S = 0.5
_LAST_PLACES = 12
"""This close to her door she only arrives, because being late there raises no alarm."""
_GRACE = "5 seconds"
_LONGEST_S = 900
"""An abandoned story ends after this time, or its alarm would be repeated for a day."""
_PARTITIONS = """
select tableoid::regclass::text as name, count(*) as positions
from core.journey_points
where journey_id = %s and recorded_at > now() - interval '1 hour'
group by 1 order by 1
"""


class Play:
    """One story at a time, which every open page shows. Robin stays signed in between stories."""

    def __init__(self, values: Settings, url: str, transport: RecordingTransport) -> None:
        self._conninfo, self._url, self._calls = values.owner_conninfo, url, transport.calls
        self._mail = Mail.of(values)
        self._robin = Person("Robin", url, self._mail, transport)
        self._sam = Person("Sam", url, self._mail)
        self._stage, self._error = "idle", ""
        self._choice: str | None = None
        self._stopped_at = inf
        self._outing: Outing | None = None
        self._partitions: list[dict[str, Any]] = []
        self._helpers: list[str | None] = []
        self._closed_by: str | None = None
        self._task: asyncio.Task[None] | None = None

    def choose(self, choice: str) -> bool:
        """Act on the visitor's choice. Return False if it is not on offer."""
        if choice not in self._choices:
            return False
        self._choice = choice
        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._run())
        return True

    def state(self) -> dict[str, Any]:
        """Return everything that the page shows of the story."""
        outing = self._outing
        walk = outing and {
            "link": outing.link,
            "routes": [
                {"line": each["geometry"]["coordinates"]}
                | {
                    name: each["properties"][name]
                    for name in ("length_m", "exposure", "risk", "advantages")
                }
                for each in outing.routes
            ],
            "position": outing.position,
            "progress": outing.passed / len(outing.places),
        }
        return {
            "stage": self._stage,
            "error": self._error,
            "choices": self._choices,
            "helpers": self._helpers,
            "closed_by": self._closed_by,
            "walk": walk,
            "calls": list(self._calls.values()) if outing else [],
            "partitions": self._partitions,
            "messages": list(self._mail.messages(self._sam.phone, self._stopped_at)),
        }

    async def close(self) -> None:
        """End the story, so that no watch is left to raise an alarm."""
        if self._task and self._task.cancel():
            await asyncio.wait([self._task])
            await self._give_up()
        await asyncio.gather(self._robin.api.close(), self._sam.api.close())

    @property
    def _choices(self) -> tuple[str, ...]:
        return () if self._choice else _CHOICES.get(self._stage, ())

    async def _run(self) -> None:
        """Play a story, and the next one if the visitor asks for it before this one is over."""
        while self._choice == "start":
            self._stage, self._error, self._outing, self._partitions = "starting", "", None, []
            self._choice, self._stopped_at = None, inf
            await self._play()

    async def _play(self) -> None:
        ending = "failed"
        try:
            async with asyncio.timeout(_LONGEST_S) as patience:
                ending = await self._tell(patience)
        except (OperatorError, SafeRouteError, psycopg.Error, TimeoutError) as error:
            self._error = str(error) or f"Nobody ended it within {_LONGEST_S // 60} minutes."
            await self._give_up()
        finally:
            self._stage = ending
            if self._choice != "start":
                self._choice = None

    async def _give_up(self) -> None:
        with suppress(SafeRouteError, TimeoutError):
            await asyncio.wait_for(self._robin.end_everything(), 3)

    async def _tell(self, patience: asyncio.Timeout) -> str:
        """Play the story, and return its last stage."""
        trip, _ = await asyncio.gather(
            asyncio.to_thread(self._trip), meet(self._robin, self._sam, self._mail)
        )
        await self._robin.end_everything()
        self._calls.clear()
        self._outing = outing = await Outing.start(self._robin, trip)
        await self._walk(outing)
        self._stopped_at = time.time()  # Sam's earlier messages belong to another story.
        ending = "arrived"
        if self._stage != "arriving":
            raise_alarm = self._be_late if self._choice == "late" else self._press_sos
            if alert_id := await raise_alarm(outing):
                ending = await self._follow(alert_id, patience)
            else:
                self._choice = "arrive"
                await self._walk(outing)
        if self._stage == "arriving":
            await outing.walk.watch(tell_arrival=True)
            await outing.walk.arrive()
        else:
            await outing.walk.end()
        await outing.walk.received()
        return ending

    def _trip(self) -> dict[str, float]:
        city = first_route.newest_city(self._conninfo, DEMO_CITY)
        city = city or first_route.newest_city(self._conninfo)
        if city is None:
            raise OperatorError("No city is loaded. Load the demo city with `saferoute demo`.")
        return first_route.ask(self._url, self._conninfo, city)[0]

    async def _walk(self, outing: Outing) -> None:
        """Walk until she is at her door, or the visitor stops her."""
        self._stage, stride, total = "walking", 1, len(outing.places)
        connecting = psycopg.AsyncConnection.connect(self._conninfo, autocommit=True)
        async with await connecting as database, database.cursor(row_factory=dict_row) as cursor:
            while outing.passed < total and self._choice in (None, "arrive"):
                if self._choice or outing.passed >= total - _LAST_PLACES:
                    self._stage, stride = "arriving", ceil(total / 8)
                await outing.advance_to(outing.passed + stride)
                await cursor.execute(_PARTITIONS, [outing.walk.id])
                self._partitions = await cursor.fetchall()
                await asyncio.sleep(_TICK_S)
            # /operate shows estimates, which autovacuum would not renew for so few rows.
            for leaf in self._partitions:
                await cursor.execute(f"analyze (skip_locked) {leaf['name']}")

    async def _be_late(self, outing: Outing) -> str | None:
        """Move her deadline to now, ignore both warnings, and return the id of the alarm.

        The visitor can answer for her, by a link in the outbox. Return None if she gets more time.
        """
        self._stage, walk = "stopped", outing.walk
        await walk.watch(expected_at=self._robin.api.time(), grace=_GRACE)
        await walk.received()
        soon = datetime.now(UTC) + timedelta(minutes=1)
        while not (alert_id := (watch := await walk.refresh())["alert_id"]):
            if alert_id := await self._open_alert_id():
                break
            if walk.state == "ended":
                raise OperatorError("Robin's walk was ended before its alarm.")
            if walk.state in ("late", "overdue"):
                self._stage = walk.state
            elif (due := watch["arrival_due_at"]) and datetime.fromisoformat(due) > soon:
                return None
            await asyncio.sleep(_TICK_S)
        return alert_id

    async def _press_sos(self, outing: Outing) -> str:
        lon, lat = outing.position
        alert = await self._robin.api.sos(journey_id=outing.walk.id, lon=lon, lat=lat)
        await alert.received()
        return str(alert.id)

    async def _open_alert_id(self) -> str | None:
        newest = await self._robin.call("my_alerts", limit=1)
        return next((str(each["alert_id"]) for each in newest if not each["ended_at"]), None)

    async def _follow(self, alert_id: str, patience: asyncio.Timeout) -> str:
        """Show the alert's state for as long as it can change, and return the story's last stage.

        An alert that a contact has closed can be reopened, or replaced by her next call for help.
        """
        alert, ending = await self._robin.api.alert(alert_id), "ended"
        self._stage, self._choice = "alarm", None
        while self._choice != "start":
            status = await alert.refresh()
            if not status["ended_at"]:
                self._stage = "answered" if alert.state == "acknowledged" else "alarm"
            elif newer_id := await self._open_alert_id():
                alert = await self._robin.api.alert(newer_id)
                continue
            elif status["provisional_until"]:
                self._stage, self._closed_by = "closed", status["closed_by"]
                self._choice = None if self._choice == "safe" else self._choice
                # A closed alert sends nothing, so only an open one counts as abandoned.
                patience.reschedule(asyncio.get_running_loop().time() + _LONGEST_S)
            else:
                return ending
            self._helpers = [
                each["name"]
                for each in status["recipients"]
                if any(delivery["state"] == "acknowledged" for delivery in each["deliveries"])
            ]
            if self._choice == "safe":
                await alert.resolve()
                await alert.received()
                ending = "safe"
            await asyncio.sleep(_TICK_S)
        return "closed"
