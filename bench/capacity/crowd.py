"""The load generator: simulated people who walk, search, watch and call for help.

The load is open-loop: each call is sent at its scheduled time, however many others are still
pending, and its latency is measured from that time. Every person has their own session, IP address
and TLS connection.
"""

import asyncio
import itertools
import multiprocessing
import random
import resource
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from contextlib import ExitStack
from ctypes import c_bool
from typing import Any

import orjson
from picows import WSError, ws_connect

from bench.capacity.accounts import Accounts
from bench.capacity.client import LOST, TLS, Client, Record, Response, post
from bench.capacity.forecast import TILES_A_SECOND, Mix
from bench.capacity.people import Person, Walk, Watcher, new_id
from bench.capacity.probes import Call, Probes, raise_sos
from bench.capacity.ways import Way
from bench.harness import year
from bench.harness.calls import CONSOLE_OPTIONS, tile_at
from bench.sessions import DEVICE
from common.security.signing_keys import TOKEN_LIFETIME
from tests.support.aged import credentials

_TILE = (
    b"GET /tiles/risk/16/%d/%d.mvt HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\n%b\r\n"
)
_POINT = (
    b'{"recorded_at":"%b.%03dZ","lon":%.6f,"lat":%.6f,'
    b'"speed_mps":1.3,"accuracy_m":8,"battery_pct":80}'
)
_RENEWAL_S = TOKEN_LIFETIME - 60
"""A phone refreshes its session when a walk begins, and again after this many seconds."""
_RETRIED = (503, LOST)
"""An app repeats a write or a refresh after these statuses. Each attempt counts as a failure."""
_JOINING_AT_ONCE = 4
_STARTED_TOGETHER = 50

StartWalks = Callable[[list[dict[str, Any]]], Awaitable[list[str | None]]]
"""A function that starts many walks, given the `Walk.arguments` of each.

It returns each walk's share link, or None for a walk that is not watched.
"""


class Crowd:
    """Simulates the users in the busiest hour. Use it as an asynchronous context manager."""

    def __init__(self, port: int, mix: Mix, ways: Sequence[Way], accounts: Accounts) -> None:
        """Create a crowd that calls the gateway on `port`, and draws its people from `accounts`."""
        self.record = Record()
        """The statistics of the calls. Assign a new `Record` to begin a measurement."""
        self.users = 0
        self.is_paused: c_bool = multiprocessing.RawValue(c_bool, True)
        """While this is set, walks still begin and end, but the crowd makes no other calls."""
        self.run_id = f"{random.getrandbits(32):08x}"
        """Eight hexadecimal digits that begin the id of every walk and alert of this crowd."""
        self.positions = 0
        """The number of positions that the server has acknowledged."""
        self.alerts: dict[str, float] = {}
        """Maps the id of each acknowledged SOS to the Unix time at which it was scheduled."""
        self.pressed = 0
        """The number of SOS calls, whether acknowledged or not."""
        self._port, self._mix, self._ways, self._accounts = port, mix, ways, accounts
        walkers = year.walkers(len(accounts.refresh_tokens))
        self._numbers = itertools.cycle(random.sample(walkers, len(walkers)))
        self._walks: list[Walk] = []
        self._walkers: set[int] = set()
        self._phones: Counter[Client] = Counter()
        """How many walks use each client. Walks share one only if open files are short."""
        files, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
        self._most_phones, self.most_watchers = files // 4, files // 2
        self._most_open = dict.fromkeys(("position", "read", "search"), files * 7 // 16)
        """In an overload, these kinds of call must leave some open files for the others."""
        self.watchers = 0
        """The number of friends who are watching a walk. None joins beyond `most_watchers`."""
        self._tasks: set[asyncio.Task[object]] = set()
        self._walking: dict[Walk, asyncio.Task[object]] = {}
        self._exit = ExitStack()

    async def __aenter__(self) -> Crowd:
        """Start the tasks that schedule calls. They send nothing until `resize` adds users."""
        mix = self._mix
        streams: list[tuple[Callable[[], float], Callable[[float], Coroutine[Any, Any, None]]]] = [
            (lambda: self._walks_a_second, self._begin),
            (lambda: self._walks_a_second * mix.searches_a_walk, self._search),
            (lambda: self._walks_a_second * mix.reads_a_walk, self._read),
            (lambda: self._walks_a_second * mix.sign_ins_a_walk, self._sign_in),
            (lambda: TILES_A_SECOND, self._tile),
        ]
        for rate, call in streams:
            self._start(self._arrive(rate, call))
        places = [random.choice(way.places) for way in self._ways]
        tokens = self._accounts.refresh_tokens
        probes = Probes(self._port, self.run_id, places, tokens, self.is_paused)
        self.probes_pid = self._exit.enter_context(probes.running(self._note))
        return self

    async def __aexit__(self, *_: object) -> None:
        """Stop all calls and disconnect."""
        self._exit.close()
        for walk in self._walks:
            self._disconnect(walk)
            self._hang_up(walk)
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    @property
    def _walks_a_second(self) -> float:
        return self.users * self._mix.walks_a_second_a_user

    async def resize(self, users: int, start: StartWalks) -> list[str]:
        """Add or remove walks until as many are in progress as `users` users have in a steady
        state.

        Each added walk begins at a random point along its route. `start` creates these walks in
        bulk, which is faster than an API call for each. Returns the ids of the removed walks, which
        stop sending positions but are not ended on the server.
        """
        self.users = users
        wanted = round(self._walks_a_second * self._mix.walk_minutes * 60)
        surplus = []
        while len(self._walks) > wanted:
            walk = self._walks.pop(random.randrange(len(self._walks)))
            self._walking.pop(walk).cancel()
            self._disconnect(walk)
            self._hang_up(walk)
            surplus.append(walk.journey_id)
        now = time.monotonic()
        added = [self._new_walk(now, random.random()) for _ in range(wanted - len(self._walks))]

        async def join() -> None:
            while walks := [added.pop() for _ in range(min(len(added), _STARTED_TOGETHER))]:
                links = await start([walk.arguments(now) for walk in walks])
                for walk, link in zip(walks, links, strict=True):
                    walk.person.use_token(self._accounts.access_token(walk.person.number))
                    if len(self._phones) < self._most_phones:
                        await walk.person.client.connect()
                    await self._set_off(walk, link)

        await asyncio.gather(*(join() for _ in range(_JOINING_AT_ONCE)))
        return surplus

    def _start(self, work: Coroutine[Any, Any, object]) -> asyncio.Task[object]:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def _arrive(
        self, rate: Callable[[], float], call: Callable[[float], Coroutine[Any, Any, None]]
    ) -> None:
        """Start calls as a Poisson process."""
        due = time.monotonic()
        while True:
            due += random.expovariate(rate() or 10)
            await _until(due)
            if self._walks and (not self.is_paused.value or call == self._begin):
                self._start(call(due))

    async def _call(
        self, kind: str, name: str, person: Person, body: Any, due: float | None = None
    ) -> Response:
        """Call an API function, or the path `name` if that begins with a slash."""
        due = due or time.monotonic()
        text = body if isinstance(body, bytes) else orjson.dumps(body)
        headers = b"" if kind in ("search", "refresh") else person.headers
        response = await person.client.send(post(name, headers, text), self._most_open.get(kind))
        self.record.add(kind, due, response)
        return response

    async def _refresh(self, person: Person) -> None:
        """Renew a person's tokens."""
        stored = self._accounts.refresh_tokens
        body = {"refresh_token": stored[person.number]}
        while (
            response := await self._call("refresh", "/auth/refresh", person, body)
        ).status in _RETRIED:
            await asyncio.sleep(1)
        if response.status == 200:
            tokens = orjson.loads(response.body)
            stored[person.number] = tokens["refresh_token"]
            person.use_token(tokens["access_token"])

    async def _sign_in(self, due: float) -> None:
        person = self._new_person()
        body = credentials(person.number) | {"device": DEVICE}
        await self._call("sign-in", "/auth/sign-in", person, body, due)
        person.client.close()

    async def _write(self, name: str, walk: Walk, **arguments: Any) -> Response:
        """Make a write call that the walk depends on."""
        body = {"journey_id": walk.journey_id, **arguments}
        while (response := await self._call("write", name, walk.person, body)).status in _RETRIED:
            await asyncio.sleep(1)
        return response

    def _new_person(self) -> Person:
        """Return the next person in turn who is not walking."""
        while (number := next(self._numbers)) in self._walkers:
            pass
        return Person(number, self._port)

    def _new_walk(self, now: float, share_walked: float) -> Walk:
        seconds = self._mix.walk_minutes * 60
        return Walk(
            self._new_person(),
            random.choice(self._ways),
            now - share_walked * seconds,
            seconds,
            random.random() < self._mix.watched_share,
            new_id(self.run_id),
        )

    async def _begin(self, due: float) -> None:
        walk, link = self._new_walk(due, 0), None
        await self._refresh(walk.person)
        if not walk.person.headers:  # The refresh is already counted as a failure.
            walk.person.client.close()
            return
        await self._write("start_journey", walk, **walk.way.trip)
        if walk.is_watched:
            arrival = _timestamp(time.time() + 2 * walk.seconds).decode() + "Z"
            await self._write("watch_journey", walk, expected_at=arrival, route=walk.way.polyline)
            shared = await self._write("share_journey", walk)
            link = orjson.loads(shared.body)["link"] if shared.status == 200 else None
        await self._set_off(walk, link)

    async def _set_off(self, walk: Walk, link: str | None) -> None:
        if link and self.watchers < self.most_watchers:
            for _ in range(int(self._mix.watchers_a_walk + random.random())):
                await self._watch(walk, link.partition("#")[2])
        if len(self._phones) >= self._most_phones:
            walk.person.client.close()
            walk.person.client = random.choice(self._walks).person.client
        self._phones[walk.person.client] += 1
        self._walks.append(walk)
        self._walkers.add(walk.person.number)
        self._walking[walk] = self._start(self._walk(walk))

    async def _watch(self, walk: Walk, link: str) -> None:
        due, watcher = time.monotonic(), Watcher(lambda: self.record, walk.journey_id)
        headers = {"Authorization": f"Bearer {link}"}
        try:
            await ws_connect(
                lambda: watcher,
                f"wss://127.0.0.1:{self._port}/live",
                ssl_context=TLS,
                local_addr=(walk.person.client.address, 0),
                extra_headers=headers,
                websocket_handshake_timeout=30,
                read_buffer_init_size=2048,
            )
            response = await watcher.snapshot
        except (WSError, OSError, TimeoutError) as error:
            response = Response(LOST, str(error).encode())
        self.record.add("watch", due, response)
        if response.status == 200:
            walk.watchers.append(watcher)
            self.watchers += 1

    async def _walk(self, walk: Walk) -> None:
        """Send positions, check in half way, renew the token, and end the walk."""
        every = 60 * self._mix.positions_a_post / self._mix.positions_a_minute
        half_way, end = walk.began + walk.seconds / 2, walk.began + walk.seconds
        renewal = walk.began + _RENEWAL_S
        due = time.monotonic() + random.uniform(0, every)
        while walk.is_watched and due < end:
            await _until(due)
            if not self.is_paused.value:
                self._start(self._post(walk, due))
                if due <= half_way < due + every:
                    body = {"journey_id": walk.journey_id}
                    self._start(self._call("write", "check_in", walk.person, body))
            if due <= renewal < due + every:
                self._start(self._refresh(walk.person))
            due += every
        if not walk.is_watched and time.monotonic() < renewal < end:
            await _until(renewal)
            self._start(self._refresh(walk.person))
        await _until(end)
        self._walks.remove(walk)
        del self._walking[walk]
        self._disconnect(walk)
        await self._write("end_journey", walk)
        self._hang_up(walk)

    def _disconnect(self, walk: Walk) -> None:
        self._walkers.discard(walk.person.number)
        while walk.watchers:
            walk.watchers.pop().leave()
            self.watchers -= 1

    def _hang_up(self, walk: Walk) -> None:
        client = walk.person.client
        self._phones[client] -= 1
        if not self._phones[client]:
            del self._phones[client]
            client.close()

    async def _post(self, walk: Walk, due: float) -> None:
        count, apart = round(self._mix.positions_a_post), 60 / self._mix.positions_a_minute
        to_unix = time.time() - time.monotonic()
        points = b",".join(
            _POINT % (_timestamp(at + to_unix), (at + to_unix) % 1 * 1000, *walk.place(at))
            for at in (due - back * apart for back in reversed(range(count)))
        )
        body = b'{"journey_id":"%b","points":[%b]}' % (walk.journey_id.encode(), points)
        if (await self._call("position", "record_points", walk.person, body, due)).status == 200:
            self.positions += count

    async def _search(self, due: float) -> None:
        """Search as the console does, which sends no token."""
        person = random.choice(self._walks).person
        body = random.choice(self._ways).trip | CONSOLE_OPTIONS | {"depart_at": None}
        await self._call("search", "safe_routes", person, body, due)

    async def _read(self, due: float) -> None:
        """Make a random read call, out of the five that the capacity planner's load test uses."""
        walk = random.choice(self._walks)
        lon, lat = walk.place(due)
        of_walk = {"journey_id": walk.journey_id}
        reads: list[tuple[str, dict[str, Any]]] = [
            ("my_journeys", {}),
            ("my_contacts", {}),
            ("my_watch", of_walk) if walk.is_watched else ("my_journeys", {}),
            ("crimes_near", {"lon": lon, "lat": lat}),
            ("risk_at", {"lon": lon, "lat": lat}),
        ]
        name, body = random.choice(reads)
        await self._call("read", name, walk.person, body, due)

    async def _tile(self, due: float) -> None:
        walk = random.choice(self._walks)
        x, y = tile_at(*walk.place(due), 16)
        response = await walk.person.client.send(_TILE % (x, y, walk.person.headers))
        self.record.add("tile", due, response)

    async def call_for_help(self, person: Person, due: float) -> str | None:
        """Send an SOS, and return the id of its alert, or None if the call failed."""
        person.use_token(self._accounts.access_token(person.number))
        place = random.choice(self._walks).place(due)
        call = await raise_sos(person, new_id(self.run_id), place, due)
        self._note(call)
        return call.alert_id if call.alert_id in self.alerts else None

    def _note(self, call: Call) -> None:
        self.record.add(call.kind, call.due, call.response, call.ended)
        if call.kind == "sos":
            self.pressed += 1
            if call.response.status == 200:
                self.alerts[call.alert_id] = time.time() - (time.monotonic() - call.due)


async def _until(due: float) -> None:
    # Do not yield if the time has passed. A stream of arrivals could otherwise start only one call
    # in each iteration of the event loop, and would fall behind when the machine is busy.
    if (left := due - time.monotonic()) > 0:
        await asyncio.sleep(left)


def _timestamp(unix: float) -> bytes:
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(unix)).encode()
