"""A busy API process leaves no connection waiting in the kernel's accept queue."""

import asyncio
import socket
import time

import uvicorn
import uvloop

from api.http.server import HttpServer
from api.http.traffic import Traffic

CLIENTS = 100


def test_a_burst_of_connections_is_accepted_within_a_few_event_loop_iterations():
    answered = []

    async def application(scope, _receive, send):
        answered.append(scope["path"])
        await send({"type": "http.response.start", "status": 204})
        await send({"type": "http.response.body"})

    async def scene():
        config = uvicorn.Config(application, port=0, lifespan="off", log_config=None, ws="none")
        traffic = Traffic(None, CLIENTS, lambda: None)
        # Disable the deadline check, because this test uses plain uvicorn connections, which have
        # no deadlines.
        traffic.check_timeouts = lambda: None
        server, listening = HttpServer(config, traffic, 0), config.bind_socket()
        serving = asyncio.create_task(server.serve([listening]))
        while not server.started:
            await asyncio.sleep(0)
        clients = [socket.create_connection(listening.getsockname()) for _ in range(CLIENTS)]
        for client in clients:
            client.sendall(b"GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
        iterations = 0
        while len(answered) < CLIENTS:
            iterations += 1
            time.sleep(0.02)  # Block the event loop, to simulate an overloaded process.
            await asyncio.sleep(0)
        for client in clients:
            client.close()
        server.should_exit = server.force_exit = True
        await serving
        return iterations

    assert uvloop.run(scene()) < CLIENTS / 3
