"""Run the stand-in (a fake server) for language model providers in a thread of the test process."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

import httpx
import uvicorn

from ops.ai.stand_in import StandIn
from tests.support.ports import free_port
from tests.support.waiting import eventually


@contextmanager
def model_stand_in() -> Iterator[httpx.Client]:
    """Start the stand-in, and yield a client for injecting faults and reading statistics."""
    port = free_port()
    config = uvicorn.Config(StandIn().application(), port=port, log_level="critical")
    server = uvicorn.Server(config)
    thread = threading.Thread(target=server.run, daemon=True)
    thread.start()
    eventually(lambda: server.started)
    with httpx.Client(base_url=f"http://127.0.0.1:{port}") as client:
        yield client
    server.should_exit = True
    thread.join()
