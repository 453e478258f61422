"""The public HTTP server, with a graceful shutdown that loses no request."""

import asyncio
import ctypes
import socket
import struct
import time
from collections.abc import Callable
from contextlib import suppress
from types import FrameType

import uvicorn

from api.http.traffic import Traffic
from api.shared.errors import unavailable

END_S = 10
"""How many seconds running requests get to finish after the server stops accepting connections."""
_STEP_S = 0.1
HANDSHAKE_S = 0.01
"""At shutdown, TCP handshakes in progress get this many seconds to finish, which is enough for a
few round trips to the load balancer.
"""
_ATTACH_FILTER = 26  # SO_ATTACH_FILTER, which the socket module does not define
_NO_SYN = b"".join(
    struct.pack("HBBI", *instruction)
    for instruction in (
        (0x30, 0, 0, 13),  # load the TCP flags
        (0x45, 0, 1, 0x02),  # test for SYN
        (0x06, 0, 0, 0),  # if set, drop the packet
        (0x06, 0, 0, 0xFFFFFFFF),  # otherwise accept it
    )
)
"""A classic BPF program that makes a listening socket drop SYN packets."""


class HttpServer(uvicorn.Server):
    """Serves until SIGTERM, then shuts down gracefully. A second signal stops it at once."""

    def __init__(self, config: uvicorn.Config, traffic: Traffic, drain_s: float) -> None:
        """On shutdown, keep accepting for `drain_s` seconds while `/ready` reports not ready."""
        super().__init__(config)
        self.server_state = self._traffic = traffic
        self._drain_s = drain_s
        self._ticks = 0
        self._listening: list[socket.socket] = []
        self._connecting: set[asyncio.Task[None]] = set()

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        """Start the server and print its address."""
        await super().startup(sockets)
        self._listening = list(sockets or [])
        for listening in self._listening:
            listening.setblocking(False)
        if self.started:
            scheme = "https" if self.config.is_ssl else "http"
            print(f"listening on {scheme}://{self.config.host}:{self.config.port}", flush=True)

    async def on_tick(self, counter: int) -> bool:
        """Accept all queued connections, and on every tenth call also check the timeouts. uvicorn
        calls this method ten times a second.
        """
        self._ticks = counter
        # Accept the queued connections ourselves, because uvloop accepts only one connection per
        # iteration of the event loop. Under overload, iterations are so long that requests waited
        # 10 s in the kernel's accept queue, where we can neither prioritize nor refuse them.
        for listening in self._listening:
            for connection in _accept_queued(listening):
                task = asyncio.create_task(self._serve_connection(connection))
                self._connecting.add(task)
                task.add_done_callback(self._connecting.discard)
        if counter % 10 == 0:
            self._traffic.check_timeouts()
        return await super().on_tick(counter)

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        """Start a graceful shutdown on the first signal, and force the exit on the second."""
        is_second = self.should_exit
        super().handle_exit(sig, frame)
        self.force_exit = is_second

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Shut down: give the load balancer time to see that we are not ready, stop accepting
        connections, and finish the accepted requests.
        """
        traffic = self._traffic
        traffic.drain()
        await self._wait_until(lambda: False, self._drain_s)
        self._listening = []
        for listening in sockets or []:
            await self._stop_accepting(listening)

        def is_quiet() -> bool:
            traffic.close_quiet()
            return not traffic.connections

        await self._wait_until(is_quiet, END_S)
        traffic.abandon(unavailable("The server is shutting down. Retry the request."))
        for task in traffic.tasks:
            task.cancel()
        await asyncio.gather(*traffic.tasks, return_exceptions=True)
        await self.lifespan.shutdown()
        # The event loop cannot close while an abandoned request's client is still connected.
        for connection in tuple(traffic.connections):
            connection.transport.abort()

    async def _wait_until(self, holds: Callable[[], bool], seconds: float) -> None:
        """Wait up to `seconds` until `holds()` returns true.

        Meanwhile, keep enforcing the connections' timeouts.
        """
        deadline = time.monotonic() + seconds
        while not self.force_exit and time.monotonic() < deadline and not holds():
            await asyncio.sleep(_STEP_S)
            # Update the shared clock at every step, not once a second. During shutdown the idle
            # timeout is only a second, so connections need precise timestamps.
            self._traffic.check_timeouts()
            await self.on_tick(self._ticks + 1)

    async def _stop_accepting(self, listening: socket.socket) -> None:
        """Close the listening socket, and serve the connections left in its accept queue.

        The kernel resets any connection that arrives between our last accept and the close. Under
        full load, that lost a request in 12 % of shutdowns. To prevent this, we first make the
        kernel drop new SYN packets. A client whose SYN is dropped retransmits it after a second,
        and is then refused before it has sent a request.
        """
        _drop_syn_packets(listening)
        await asyncio.sleep(HANDSHAKE_S)
        waiting = listening.dup()
        for server in self.servers:
            server.close()
        listening.close()
        with waiting:
            waiting.setblocking(False)
            accepted = _accept_queued(waiting)
        for connection in accepted:
            await self._serve_connection(connection)

    async def _serve_connection(self, connection: socket.socket) -> None:
        loop = asyncio.get_running_loop()
        with suppress(OSError):  # The client has gone, or its TLS handshake has failed.
            await loop.connect_accepted_socket(self._protocol, connection, ssl=self.config.ssl)

    def _protocol(self) -> asyncio.Protocol:
        return self.config.http_protocol_class(  # type: ignore[call-arg]
            config=self.config,
            server_state=self._traffic,
            app_state=self.lifespan.state,
        )


def _accept_queued(listening: socket.socket) -> list[socket.socket]:
    """Accept all connections that are queued on a non-blocking socket."""
    accepted = []
    with suppress(OSError):  # The queue is empty.
        while True:
            accepted.append(listening.accept()[0])
    return accepted


def _drop_syn_packets(listening: socket.socket) -> None:
    """Make the kernel drop new connection attempts on this socket."""
    program = ctypes.create_string_buffer(_NO_SYN)
    count = len(_NO_SYN) // struct.calcsize("HBBI")
    described = struct.pack("HP", count, ctypes.addressof(program))
    # Some kernels require CAP_NET_ADMIN for this. In that case shut down without the filter: a new
    # connection may be reset, but raising here would abandon every running request.
    with suppress(PermissionError):
        listening.setsockopt(socket.SOL_SOCKET, _ATTACH_FILTER, described)
