"""Sends the writes of the crowd through the API's own database code, without HTTP and Redis."""

import asyncio
import heapq
import random
import time
import uuid
from collections import Counter, defaultdict
from collections.abc import Callable, Coroutine, Iterator
from datetime import UTC, datetime
from typing import Any

import asyncpg
import orjson

from api.backend import Backend
from api.http.trace import Trace
from api.shared.caller import Caller
from api.shared.errors import RequestError
from bench.capacity.forecast import SOS_A_SECOND
from bench.harness.postgres import claims
from bench.primary.data import Town, Walk
from ops.servers import alarm_calls

_TICK_S = 0.01
"""Walks advance in ticks, because a timer for each upload would cost the generator more CPU."""
_ALERT_S = 5
_TIMEOUT_S = 5
_SENT = """
select provider, provider_id, delivery_id from core.alert_deliveries
where alert_id = $1 and state = 'sent'
"""
_RECEIPT = """
select tasks.note_provider_status($1, $2, 'delivered', $3)::text,
    pg_logical_emit_message(true, 'saferoute', '')
"""

Work = Coroutine[Any, Any, object]


class Load:
    """Open arrivals: a call is sent when it is due, and its latency counts from then."""

    def __init__(
        self, town: Town, callers: Iterator[str], processes: list[Backend], observer: asyncpg.Pool
    ) -> None:
        self.latencies: defaultdict[str, list[float]] = defaultdict(list)
        self.failures: Counter[str] = Counter()
        self.positions = 0
        """The number of acknowledged positions."""
        self.acknowledged: defaultdict[str, list[str]] = defaultdict(list)
        """For each function, the walk or alert of every acknowledged call."""
        self._town, self._callers, self._observer = town, callers, observer
        self.is_stopped = False
        self._lane, *self._processes = processes
        self._a_post = round(town.rates["positions_a_post"])
        self._every_s = self._a_post * town.apart_s
        self._due: list[tuple[float, str, Walk, Caller]] = []
        self._tasks = asyncio.TaskGroup()

    async def run(self) -> None:
        """Send calls until `is_stopped` is set, and wait for their responses."""
        now = time.time()
        for walk in self._town.walks:
            self._schedule(now + random.uniform(0, self._every_s), walk, _caller(walk.user_id))
        async with self._tasks as tasks:
            tasks.create_task(self._arrive(self._town.rates["walks_second"], self._begin))
            tasks.create_task(self._arrive(SOS_A_SECOND, self._sos))
            while not self.is_stopped:
                now = time.time()
                while self._due and self._due[0][0] <= now:
                    due, _, walk, caller = heapq.heappop(self._due)
                    self._advance(due, walk, caller)
                await asyncio.sleep(_TICK_S)

    async def _arrive(self, rate: float, call: Callable[[float], Work]) -> None:
        due = time.time()
        while not self.is_stopped:
            due += random.expovariate(rate)
            if (left := due - time.time()) > 0:
                await asyncio.sleep(left)
            self._tasks.create_task(call(due))

    def _schedule(self, due: float, walk: Walk, caller: Caller) -> None:
        heapq.heappush(self._due, (due, walk.journey_id, walk, caller))

    def _advance(self, due: float, walk: Walk, caller: Caller) -> None:
        """Upload the next positions, check in half way, and end the walk at its destination."""
        start, ids = self._tasks.create_task, {"journey_id": walk.journey_id}
        walk.step += self._a_post
        if walk.step > self._town.steps:
            start(self._call("end_journey", caller, due, ids))
            return
        self._schedule(due + self._every_s, walk, caller)
        if walk.is_watched:
            start(self._upload(due, walk, caller))
            if 0 <= walk.step - self._town.steps // 2 < self._a_post:
                start(self._call("check_in", caller, due, ids))

    async def _begin(self, due: float) -> None:
        walk = self._town.new_walk()
        caller, ids = _caller(walk.user_id), {"journey_id": walk.journey_id}
        self._schedule(due + self._every_s, walk, caller)
        await self._insist("start_journey", caller, due, ids | walk.route.trip)
        if walk.is_watched:
            arrival = datetime.fromtimestamp(due + 3600, UTC)
            watch = {"expected_at": arrival, "route": walk.route.geojson}
            await self._insist("watch_journey", caller, time.time(), ids | watch)
            await self._call("share_journey", caller, time.time(), ids)

    async def _insist(self, name: str, caller: Caller, due: float, named: dict[str, Any]) -> None:
        """Repeat a call on which the rest of a walk depends, as a phone does."""
        while await self._call(name, caller, due, named) is None and not self.is_stopped:
            await asyncio.sleep(1)

    async def _upload(self, due: float, walk: Walk, caller: Caller) -> None:
        points = [
            {
                "recorded_at": datetime.fromtimestamp(due - back * self._town.apart_s, UTC),
                "lon": walk.route.places[walk.step - back][0],
                "lat": walk.route.places[walk.step - back][1],
                "speed_mps": 1.3,
                "accuracy_m": 8,
                "battery_pct": 80,
            }
            for back in reversed(range(self._a_post))
        ]
        named = {"journey_id": walk.journey_id, "points": points}
        body = orjson.dumps(named, option=orjson.OPT_UTC_Z).decode()
        process = random.choice(self._processes)
        await process.dispatcher.gate.wait()
        try:
            answer = await process._group_commit.record(caller, body, _TIMEOUT_S)
        except RequestError as error:
            self.failures[f"record_points: {error}"] += 1
            return
        if answer is None:  # The API would now store this upload separately.
            answer = await self._call("record_points", caller, due, named)
        else:
            await process.servers.position()
            self.latencies["record_points"].append(time.time() - due)
        if answer is not None:
            self.positions += self._a_post

    async def _sos(self, due: float) -> None:
        """Call for help in the demo city, end the alert, and send the receipts of both SMS."""
        caller, ids = _caller(next(self._callers)), {"alert_id": str(uuid.uuid4())}
        lon, lat = (degrees + random.uniform(-0.01, 0.01) for degrees in self._town.middle)
        if await self._call("raise_sos", caller, due, ids | {"lon": lon, "lat": lat}):
            await self._confirm(ids["alert_id"])
            await self._call("resolve_alert", caller, time.time(), ids)
            await self._confirm(ids["alert_id"])

    async def _confirm(self, alert_id: str) -> None:
        await asyncio.sleep(_ALERT_S)
        servers = random.choice(self._processes).servers
        for sent in await self._observer.fetch(_SENT, alert_id):
            try:
                await servers.write(_RECEIPT, [*sent], _TIMEOUT_S, is_priority=True)
            except RequestError as error:
                self.failures[f"receipt: {error}"] += 1

    async def _call(
        self, name: str, caller: Caller, due: float, named: dict[str, Any]
    ) -> str | None:
        """Call an API function, and return its response, or None if it failed."""
        process = self._lane if name in alarm_calls.BUILT_IN else random.choice(self._processes)
        call = process.dispatcher.call_by_name
        try:
            answer = await call(name, named, caller, Trace.of({}), path=f"/rpc/{name}")
            await process.servers.position()  # The API returns this with every write.
        except RequestError as error:
            self.failures[f"{name}: {error}"] += 1
            return None
        finally:
            self.latencies[name].append(time.time() - due)
        self.acknowledged[name].append(named.get("alert_id") or named["journey_id"])
        return answer


def _caller(user_id: str) -> Caller:
    return Caller("authenticated", claims(user_id), True, float("inf"), user_id)
