"""Sends commands to a node. Concurrent ones share one of redis-py's pipelines.

One commit can publish hundreds of positions. A connection for each would cost more CPU, and opening
those connections would use up the commands' timeout.
"""

import asyncio
from collections import defaultdict
from typing import Any

from redis.asyncio.cluster import ClusterNode, PipelineCommand

from common.redis import timeouts
from common.redis.deadline import Deadline

CONNECTIONS = 32
"""The maximum number of commands that run alone on one node. Further commands wait in a queue, and
the wait counts towards their timeout.
"""

_Batch = dict[PipelineCommand, asyncio.Future[Any]]


class Sender:
    """Runs one pipeline at a time on each node. Commands that arrive meanwhile form the next."""

    def __init__(self) -> None:
        # The key is the node's `id`, because a new topology may have a new node of the same name.
        self._queues: dict[int, tuple[_Batch, asyncio.Task[None]]] = {}
        self._semaphores: defaultdict[str, asyncio.Semaphore] = defaultdict(
            lambda: asyncio.Semaphore(CONNECTIONS)
        )

    async def run(
        self, node: ClusterNode, args: tuple[Any, ...], options: dict[str, Any], timeout_s: float
    ) -> Any:
        """Run a command in the next pipeline, unless it has more time than that one's `timeout_s`.

        A command is not sent if its caller has been cancelled by then.
        """
        if timeouts.extra_s():
            return await self.run_alone(node, args, options)
        if id(node) not in self._queues:
            self._queues[id(node)] = {}, asyncio.create_task(self._send_all(node, timeout_s))
        waiting, _ = self._queues[id(node)]
        reply = asyncio.get_running_loop().create_future()
        waiting[PipelineCommand(len(waiting), *args, **options)] = reply
        return await reply

    async def run_alone(
        self,
        node: ClusterNode,
        args: tuple[Any, ...],
        options: dict[str, Any],
        *,
        is_asking: bool = False,
    ) -> Any:
        """Run a command on its own connection. `is_asking` follows an ASK redirect."""
        async with self._semaphores[node.name]:
            if timeouts.extra_s():
                # A stalled node would run the command later, although its request was refused.
                await node.execute_command("PING")
            return await node.execute_command(*args, asking=is_asking, **options)

    async def _send_all(self, node: ClusterNode, timeout_s: float) -> None:
        waiting, _ = self._queues[id(node)]
        try:
            while batch := {each: reply for each, reply in waiting.items() if not reply.done()}:
                waiting.clear()
                await _send(node, batch, timeout_s)
        finally:
            del self._queues[id(node)]


async def _send(node: ClusterNode, batch: _Batch, timeout_s: float) -> None:
    try:
        with Deadline(timeout_s):
            await node.execute_pipeline(list(batch))
    except Exception as error:
        for command in batch:
            command.result = error
    for command, reply in batch.items():
        if reply.done():  # Its caller has timed out, or was cancelled.
            continue
        if isinstance(command.result, Exception):
            reply.set_exception(command.result)
        else:
            reply.set_result(command.result)
