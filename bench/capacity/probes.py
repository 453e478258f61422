"""The calls for help whose latency the benchmark judges.

They come from a process of their own. In an overload the crowd's event loop falls many seconds
behind, and that delay would count as the server's.
"""

import asyncio
import itertools
import multiprocessing
import random
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from ctypes import c_bool
from dataclasses import dataclass
from threading import Thread
from typing import NamedTuple

import orjson
import uvloop

from api.callers.signing import Signing
from bench.capacity.accounts import Accounts
from bench.capacity.client import Response, post
from bench.capacity.forecast import SOS_A_SECOND
from bench.capacity.people import Person, new_id
from bench.harness import year
from common.settings import settings

_ALERT_S = 5
"""Seconds after an SOS until the caller reports that they are safe, which ends the alert."""
_PROCESSES = multiprocessing.get_context("spawn")


class Call(NamedTuple):
    """A finished call about an alert. Its times are on the monotonic clock."""

    kind: str
    alert_id: str
    due: float
    ended: float
    response: Response


async def raise_sos(person: Person, alert_id: str, place: tuple[float, float], due: float) -> Call:
    """Call for help at the longitude and latitude `place`."""
    body = orjson.dumps({"alert_id": alert_id, "lon": place[0], "lat": place[1]})
    response = await person.client.send(post("raise_sos", person.headers, body))
    return Call("sos", alert_id, due, time.monotonic(), response)


async def _resolve(person: Person, alert_id: str) -> Call:
    due, body = time.monotonic(), orjson.dumps({"alert_id": alert_id})
    response = await person.client.send(post("resolve_alert", person.headers, body))
    return Call("end of alert", alert_id, due, time.monotonic(), response)


@dataclass(frozen=True)
class Probes:
    """People who call for help, each for the first time, and end their alerts soon after."""

    port: int
    run_id: str
    places: Sequence[tuple[float, float]]
    refresh_tokens: list[str]
    is_paused: c_bool
    """A flag in shared memory. No call begins while it is set."""

    @contextmanager
    def running(self, note: Callable[[Call], None]) -> Iterator[int]:
        """Run the process, and yield its id. A thread passes each finished call to `note`."""
        calls: multiprocessing.Queue[Call] = _PROCESSES.Queue()
        process = _PROCESSES.Process(target=self._main, args=(calls,), daemon=True)
        process.start()

        def listen() -> None:
            while True:
                note(calls.get())

        Thread(target=listen, daemon=True).start()
        assert process.pid is not None
        try:
            yield process.pid
        finally:
            process.terminate()
            process.join()

    def _main(self, calls: multiprocessing.Queue[Call]) -> None:
        uvloop.run(self._arrive(calls.put))

    async def _arrive(self, note: Callable[[Call], None]) -> None:
        """Start calls as a Poisson process."""
        accounts = Accounts(Signing(settings()), self.refresh_tokens)
        callers = year.callers(len(self.refresh_tokens))
        numbers = itertools.cycle(random.sample(callers, len(callers)))

        async def probe(person: Person, due: float) -> None:
            person.use_token(accounts.access_token(person.number))
            call = await raise_sos(person, new_id(self.run_id), random.choice(self.places), due)
            note(call)
            if call.response.status == 200:
                await asyncio.sleep(_ALERT_S)
                note(await _resolve(person, call.alert_id))
            person.client.close()

        due = time.monotonic()
        async with asyncio.TaskGroup() as tasks:
            while True:
                due += random.expovariate(SOS_A_SECOND)
                await asyncio.sleep(due - time.monotonic())
                if not self.is_paused.value:
                    tasks.create_task(probe(Person(next(numbers), self.port), due))
