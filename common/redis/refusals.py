"""Notice that a Redis answers pings, but refuses our scripts or a command that they call.

Providers and ACLs do that. One run of a real script would not reach all its branches, so the probe
calls each command once instead. A test keeps its lists complete.
"""

import json
import logging
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress

from redis import exceptions
from redis.asyncio.cluster import ClusterNode
from redis.crc import key_slot

from common.redis.failures import is_forbidden
from common.redis.keys import sessions_key
from common.redis.node_faults import NodeFaults

FOR_SIGN_IN = (
    *("TIME", "LPUSH key 1", "LINDEX key 0", "LTRIM key 1 0"),
    *("MGET key", "INCRBY key 1", "EXPIRE key 0"),
    *("HSET key a 1", "HGET key a", "HEXISTS key a", "HGETALL key", "HKEYS key", "HDEL key a"),
)
"""The commands of rate limits and sessions. Each line ends by removing the key."""
FOR_THE_REST = ("HLEN key", "SET key 1", "GET key", "DEL key")
"""The further commands of live positions and of erasure."""
FOR_CHANNELS = ("SPUBLISH key 1",)

# Return the first command that fails. A full server is reported by `common.redis.memory` instead.
_PROBE = """
for _, command in ipairs(cjson.decode(ARGV[1])) do
    if command[2] then command[2] = KEYS[1] end
    local reply = redis.pcall(unpack(command))
    if type(reply) == 'table' and reply.err and not string.find(reply.err, 'OOM') then
        redis.pcall('DEL', KEYS[1])
        redis.pcall('EXPIRE', KEYS[1], 0)
        return command[1] .. ' in scripts (' .. reply.err .. ')'
    end
end
"""
_TAGS = 1000

_log = logging.getLogger(__name__)


def tag_for(has_slot: Callable[[int], bool]) -> str | None:
    """Return an unused hash tag for a master's slots, or None if it has hardly any."""
    tags = (f"check-{number}" for number in range(_TAGS))
    return next((tag for tag in tags if has_slot(key_slot(tag.encode()))), None)


async def first_refused(node: ClusterNode, key: str, commands: Sequence[str]) -> str | None:
    """Run the commands in a script, and describe the first refusal. Nothing stays stored."""
    words = json.dumps([command.split() for command in commands])
    try:
        with suppress(exceptions.NoScriptError):
            await node.execute_command("EVALSHA", "0" * 40, 1, key)
        found: bytes | None = await node.execute_command("EVAL", _PROBE, 1, key, words)
    except exceptions.ResponseError as error:
        if not is_forbidden(error):
            raise
        return f"Lua scripts ({str(error).partition(', with args')[0]})"
    return found.decode() if found else None


class RefusingNodes(NodeFaults):
    """The masters that refuse a command which signing in needs.

    The probe writes, so it runs only after `suspect`, and then until the master passes it.
    """

    def __init__(self) -> None:
        super().__init__()
        self._passed: set[str] | None = None

    def suspect(self) -> None:
        """Probe every master at its next check."""
        self._passed = set()

    async def check(self, node: ClusterNode, slots: Mapping[int, Sequence[ClusterNode]]) -> None:
        """Probe a master if it is suspected, and log it if it has begun or ceased to refuse."""
        passed, name = self._passed, node.name
        if passed is None or name in passed:
            return
        tag = tag_for(lambda slot: slot in slots and slots[slot][0].name == name)
        if tag and (refused := await first_refused(node, sessions_key(tag), FOR_SIGN_IN)):
            sentence = (
                f"Redis at {name} refuses {refused}, so people cannot sign in. Allow that, or use "
                "another Redis."
            )
            if name not in self._sentences:
                _log.error("[redis.refuses_scripts] %s", sentence)
            self._sentences[name] = sentence
            return
        passed.add(name)
        if self._sentences.pop(name, None):
            _log.info("[redis.runs_scripts] Redis at %s runs our scripts again.", name)
