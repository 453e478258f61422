"""A process with many WebSocket watchers.

`python -m bench.live.watchers` reads its connections as one line of JSON and prints `ready`. It
answers `report` with the latency of each message since the last report. A message's `seq` is its
time of publication. The client uses picows, so that it is not the bottleneck.
"""

import asyncio
import json
import sys
import time
from array import array
from dataclasses import dataclass
from typing import Any

import uvloop
from picows import WSFrame, WSListener, WSMsgType, WSTransport, ws_connect

_AT_ONCE = 64  # handshakes in flight
_RETRY_S = 1
_MAX_WAIT_S = 60
_ERROR = b'{"type":"error"'
_POSITION = b'{"type":"position"'
_SEQ = b'"seq":'


@dataclass
class Arrived:
    """The totals of all connections of this process."""

    delays: array[int]
    """The latency of each message, in µs."""
    closed: int = 0


class Watcher(WSListener):  # type: ignore[misc]
    """A connection to our gateway."""

    def __init__(self, topic: str, arrived: Arrived) -> None:
        self._topic = topic
        self._arrived = arrived
        self._end = "no reason given"
        self.ready = asyncio.get_running_loop().create_future()

    def on_ws_connected(self, transport: WSTransport) -> None:
        transport.send(WSMsgType.TEXT, json.dumps({"subscribe": self._topic}).encode())

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        if frame.msg_type is not WSMsgType.TEXT:
            self._note_end(transport, frame)
            return
        payload = frame.get_payload_as_bytes()
        if payload.startswith(_POSITION):
            self._note(payload)
        elif b'"subscribed"' in payload and not self.ready.done():
            self.ready.set_result(None)
        elif payload.startswith(_ERROR) and not self.ready.done():
            # An overloaded gateway refuses subscriptions, and a client then asks again.
            print(f"refused with {json.loads(payload)['code']}", file=sys.stderr)
            asyncio.get_running_loop().call_later(_RETRY_S, self.on_ws_connected, transport)

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        self._arrived.closed += 1
        if not self.ready.done():
            self.ready.set_exception(ConnectionError(f"ended before it watched: {self._end}"))

    def _note_end(self, transport: WSTransport, frame: WSFrame) -> None:
        if frame.msg_type is WSMsgType.CLOSE:
            self._end = f"{frame.get_close_code()} {frame.get_close_reason()}"
            transport.disconnect()

    def _note(self, payload: bytes) -> None:
        begin = payload.index(_SEQ) + len(_SEQ)
        published = int(payload[begin : begin + 16])
        self._arrived.delays.append(time.time_ns() // 1000 - published)


class SocketIoWatcher(Watcher):
    """A connection to socket.io, in version 4 of the Engine.IO protocol."""

    def on_ws_connected(self, transport: WSTransport) -> None:
        """Send nothing, because the server sends the first frame."""

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        if frame.msg_type is not WSMsgType.TEXT:
            return
        payload = frame.get_payload_as_bytes()
        if payload.startswith(b"42"):
            self._note(payload)
        elif payload.startswith(b"40"):
            self.ready.set_result(None)
        elif payload.startswith(b"0"):
            transport.send(WSMsgType.TEXT, b"40")
        elif payload == b"2":
            transport.send(WSMsgType.TEXT, b"3")


async def main() -> None:
    """Open all connections, then answer requests for reports."""
    order = json.loads(await asyncio.to_thread(sys.stdin.readline))
    arrived = Arrived(array("q"))
    kind = SocketIoWatcher if order["is_socket_io"] else Watcher
    room = asyncio.Semaphore(_AT_ONCE)

    async def connect(watcher: dict[str, Any]) -> WSListener:
        async with room:
            _, listener = await ws_connect(
                lambda: kind(watcher["topic"], arrived),
                watcher["url"],
                extra_headers=watcher["headers"],
                websocket_handshake_timeout=30,
                read_buffer_init_size=1024,
                local_addr=(order["address"], 0),
            )
            await asyncio.wait_for(listener.ready, _MAX_WAIT_S)
            return listener

    kept = await asyncio.gather(*map(connect, order["watchers"]))
    print("ready", flush=True)
    while (await asyncio.to_thread(sys.stdin.readline)).strip() == "report":
        delays = arrived.delays.tolist()
        del arrived.delays[:]
        print(json.dumps({"delays": delays, "open": len(kept) - arrived.closed}), flush=True)


if __name__ == "__main__":
    uvloop.run(main())
