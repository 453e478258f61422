"""The members of the crowd: a person, their walk, and a friend who watches it."""

import asyncio
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import orjson
from picows import WSFrame, WSListener, WSMsgType, WSTransport

from bench.capacity.client import LOST, Client, Record, Response
from bench.capacity.ways import Way
from tests.support.aged import user_id

_WALKED = 0.85
"""The fraction of its route that a walk covers.

If it went further, the server would detect that the walker has arrived.
"""


def new_id(run_id: str) -> str:
    """Return a random UUID that begins with the eight digits of `run_id`."""
    return run_id + str(uuid.uuid4())[8:]


class Person:
    """A user with their own access token, IP address and connections."""

    def __init__(self, number: int, port: int) -> None:
        self.number = number
        self.client = Client(port, f"127.{1 + (number >> 16)}.{number >> 8 & 255}.{number & 255}")
        self.headers = b""

    def use_token(self, token: str) -> None:
        self.headers = f"Authorization: Bearer {token}\r\n".encode()


@dataclass(eq=False)
class Walk:
    """A walk in progress. `began` is its start time on the monotonic clock."""

    person: Person
    way: Way
    began: float
    seconds: float
    is_watched: bool
    journey_id: str
    watchers: list[Watcher] = field(default_factory=list)

    def arguments(self, at: float) -> dict[str, Any]:
        lon, lat = self.place(at)
        route = self.way.polyline if self.is_watched else None
        ids = {"journey_id": self.journey_id, "user_id": user_id(self.person.number)}
        return ids | self.way.trip | {"from_lon": lon, "from_lat": lat, "route": route}

    def place(self, at: float) -> tuple[float, float]:
        places = self.way.places
        share = min(max((at - self.began) / self.seconds, 0), 1) * _WALKED
        nth, rest = divmod(share * (len(places) - 1), 1)
        (lon, lat), (to_lon, to_lat) = places[int(nth)], places[int(nth) + 1]
        return lon + (to_lon - lon) * rest, lat + (to_lat - lat) * rest


class Watcher(WSListener):
    """A friend who follows a walk over a WebSocket, using its share link."""

    def __init__(self, record: Callable[[], Record], journey_id: str) -> None:
        self._record = record
        self._journey_id = journey_id
        self._is_leaving = False
        self.snapshot: asyncio.Future[Response] = asyncio.get_running_loop().create_future()

    def on_ws_connected(self, transport: WSTransport) -> None:
        self._transport = transport
        transport.send(WSMsgType.TEXT, orjson.dumps({"subscribe": f"journey:{self._journey_id}"}))

    def on_ws_frame(self, _transport: WSTransport, frame: WSFrame) -> None:
        payload = frame.get_payload_as_bytes()
        if payload.startswith(b'{"type":"position"'):
            self._record().messages += 1
        elif self.snapshot.done():
            return
        elif b'"snapshot"' in payload[:40]:
            self.snapshot.set_result(Response(200))
        elif b'"error"' in payload[:40] or frame.msg_type is WSMsgType.CLOSE:
            self.snapshot.set_result(Response(LOST, payload))
            self.leave()

    def on_ws_disconnected(self, _transport: WSTransport) -> None:
        if not self.snapshot.done():
            self.snapshot.set_result(Response(LOST))
        elif not self._is_leaving:
            self._record().failures["watch: disconnected"] += 1

    def leave(self) -> None:
        self._is_leaving = True
        self._transport.disconnect()
