"""A process with many WebSocket watchers that only count messages.

`python -m bench.ha.crowd` reads its connections as one line of JSON and prints `ready`. For each
further line of input, it prints the number of positions received since the previous line.

It polls every 50 ms, so that one read returns several messages. Reading each message separately
costs 11 µs with picows, while each of the two gateways needs 15 µs to send one. This process would
then be the bottleneck instead of the gateways.
"""

import json
import os
import select
import socket
import sys
import time
from base64 import b64encode

_EVERY_S = 0.05
_PING, _PONG, _CLOSE = 0x89, 0x8A, 0x88
_MASK = bytes(4)
"""A client must mask its frames. A mask of zeros leaves the payload unchanged."""
_POSITION = b'"type":"position"'


class Watcher:
    """A connection that has subscribed to a topic."""

    def __init__(self, port: int, token: str, topic: str, source: str) -> None:
        self.socket = socket.create_connection(
            ("127.0.0.1", port), timeout=30, source_address=(source, 0)
        )
        key = b64encode(os.urandom(16)).decode()
        head = (
            f"GET /live HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: Upgrade\r\n"
            f"Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {key}\r\n"
            f"Authorization: Bearer {token}\r\n\r\n"
        )
        self.socket.sendall(head.encode())
        answer, self._rest = b"", b""
        while b"\r\n\r\n" not in answer:
            answer += self._received()
        answer, _, self._rest = answer.partition(b"\r\n\r\n")
        assert answer.startswith(b"HTTP/1.1 101"), answer
        self._send(0x81, json.dumps({"subscribe": topic}).encode())
        while not any(b'"subscribed"' in frame for frame in self._frames()):
            self._rest += self._received()
        self.socket.setblocking(False)

    def positions(self) -> int:
        """Read from the socket, which must be readable, and count the positions."""
        self._rest += self._received()
        return sum(_POSITION in frame for frame in self._frames())

    def _received(self) -> bytes:
        found = self.socket.recv(1 << 18)
        assert found, "the gateway has ended a connection"
        return found

    def _frames(self) -> list[bytes]:
        """Remove the complete frames from the buffer and return them."""
        data, at, found = self._rest, 0, []
        while len(data) >= at + 4:
            size, begin = data[at + 1], at + 2
            if size == 126:
                size, begin = int.from_bytes(data[at + 2 : at + 4]), at + 4
            if len(data) < begin + size:
                break
            frame = data[begin : begin + size]
            if data[at] == _PING:
                self._send(_PONG, frame)
            assert data[at] != _CLOSE, frame
            found.append(frame)
            at = begin + size
        self._rest = data[at:]
        return found

    def _send(self, opcode: int, payload: bytes) -> None:
        size = len(payload)
        length = bytes([0x80 | size]) if size < 126 else b"\xfe" + size.to_bytes(2)
        self.socket.sendall(bytes([opcode]) + length + _MASK + payload)


def main() -> None:
    """Open all connections, then answer requests for counts until standard input ends."""
    order = json.loads(sys.stdin.readline())
    ready = select.epoll()
    ready.register(sys.stdin, select.EPOLLIN)
    watchers = {}
    for each in order["watchers"]:
        watcher = Watcher(each["port"], each["token"], each["topic"], order["source"])
        watchers[watcher.socket.fileno()] = watcher
        ready.register(watcher.socket, select.EPOLLIN)
    print("ready", flush=True)
    count = 0
    while True:
        time.sleep(_EVERY_S)
        for source, _ in ready.poll(maxevents=len(watchers) + 1):
            if source in watchers:
                count += watchers[source].positions()
            elif sys.stdin.readline():
                print(count, flush=True)
                count = 0
            else:
                return


if __name__ == "__main__":
    main()
