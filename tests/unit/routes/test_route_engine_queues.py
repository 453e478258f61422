"""The route engine while it is behind. Each test runs one of its processes, and plays the rest."""

import asyncio
import json
import socket
import subprocess
import threading
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from routing import searchers
from routing.engine import Budget, Engine
from routing.server import Server


class Stage:
    def __init__(self, path: Path, keeper: socket.socket, stack: ExitStack) -> None:
        self.path, self.keeper, self.stack = path, keeper, stack

    def publish(self) -> list[socket.socket]:
        """Give the server new searchers, and return their sockets."""
        # The server watches and kills its searchers, so it needs a process that looks busy.
        process = self.stack.enter_context(subprocess.Popen(["sh", "-c", "while :; do :; done"]))
        self.stack.callback(process.kill)
        pairs = [socket.socketpair() for _ in searchers.LANES]
        message = json.dumps([[process.pid] * len(pairs), {}]).encode()
        socket.send_fds(self.keeper, [message], [theirs.fileno() for theirs, _ in pairs])
        self.keeper.recv(1)
        for theirs, ours in pairs:
            theirs.close()
            self.stack.enter_context(ours).settimeout(10)
        return [ours for _, ours in pairs]

    def ask(self, question: bytes) -> socket.socket:
        client = self.send(question)
        self.settle()
        return client

    def send(self, question: bytes) -> socket.socket:
        client = self.stack.enter_context(socket.socket(socket.AF_UNIX))
        client.settimeout(10)
        client.connect(str(self.path))
        client.sendall(question + b"\n")
        return client

    def settle(self) -> None:
        """Wait until the server has handled all that was sent to it."""
        for _ in range(2):
            assert self.send(b"").recv(99) == b"\n"


@pytest.fixture
def stage(tmp_path: Path) -> Iterator[Stage]:
    keeper, to_keeper = socket.socketpair(type=socket.SOCK_SEQPACKET)

    async def serve() -> None:
        server = Server()
        listening = await server.listen(tmp_path / "s")
        await server.follow(to_keeper)
        listening.close()

    thread = threading.Thread(target=asyncio.run, args=[serve()])
    thread.start()
    with to_keeper:
        with keeper, ExitStack() as stack:
            yield Stage(tmp_path / "s", keeper, stack)
        thread.join()


def reply(searcher: socket.socket, question: bytes, answer: bytes) -> None:
    assert searcher.recv(99).endswith(question + b"\n")
    searcher.sendall(answer + b"\n")


def test_an_abandoned_search_is_not_begun(stage):
    first, *_ = stage.publish()
    stage.ask(b"running")
    stage.ask(b"abandoned").close()
    wanted = stage.ask(b"wanted")
    reply(first, b"running", b"[1]")
    reply(first, b"wanted", b"[2]")
    assert wanted.recv(99) == b"[2]\n"


def test_a_running_search_is_told_to_stop_and_its_answer_goes_to_nobody(stage):
    first, *_ = stage.publish()
    stage.ask(b"abandoned").close()
    wanted = stage.ask(b"wanted")
    reply(first, b"abandoned\n", b"[1]")
    reply(first, b"wanted", b"[2]")
    assert wanted.recv(99) == b"[2]\n"


def test_an_unprepared_hour_blocks_no_other_and_its_queue_moves_to_the_new_costs(stage):
    first, second, _ = stage.publish()
    running = stage.ask(b"running")
    reply(first, b"running", searchers.OVER_BUDGET)
    waiting = stage.ask(b"waiting")
    reply(first, b"waiting", searchers.OVER_BUDGET)
    prepared = stage.ask(b"prepared")
    reply(first, b"prepared", b"[1]")
    assert prepared.recv(99) == b"[1]\n"
    reply(stage.publish()[0], b"waiting", b"[2]")
    assert waiting.recv(99) == b"[2]\n"
    reply(second, b"running", b"[3]")
    assert running.recv(99) == b"[3]\n"


def test_a_long_queue_serves_the_newest_search_first(stage, monkeypatch):
    monkeypatch.setattr("routing.lanes._BEHIND_S", 0)
    first, *_ = stage.publish()
    for question in (b"running", b"old", b"new"):
        stage.ask(question)
    for question in (b"running", b"new", b"old"):
        reply(first, question, b"[]")


def test_the_queue_of_dead_searchers_is_left_to_postgresql(stage):
    lanes = stage.publish()
    clients = [stage.ask(b"running"), stage.ask(b"waiting")]
    for lane in lanes:
        lane.close()
    assert [client.recv(99) for client in clients] == [b"null\n"] * 2


@pytest.mark.parametrize("has_begun", [False, True])
def test_a_searcher_stops_a_cancelled_search_and_answers_the_next(has_begun):
    server, line = socket.socketpair()

    class Interrupted(Engine):
        def answer(self, question: bytes, budget: Budget | None = None) -> bytes:
            assert budget is not None
            if question == b"abandoned\n":
                server.sendall(searchers.CANCEL)
            budget.spend(1)
            return b"[]"

    searcher = threading.Thread(target=searchers.serve, args=[Interrupted(0), line, 100])
    with line:
        with server:
            server.settimeout(10)
            server.sendall(b"abandoned\n" + (b"" if has_begun else searchers.CANCEL))
            searcher.start()
            assert server.recv(99) == searchers.OVER_BUDGET + b"\n"
            server.sendall(b"wanted\n")
            assert server.recv(99) == b"[]\n"
        searcher.join()
