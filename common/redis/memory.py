"""Notice that a Redis master is full. It then answers pings and reads, but refuses writes."""

import logging
from collections.abc import Mapping
from typing import Any

from common.redis.node_faults import NodeFaults

_FULL = 0.99
"""The share of its limit at which a node counts as full. A full node hovers just around the limit,
because keys expire and clients' buffers shrink.
"""

_log = logging.getLogger(__name__)


class FullNodes(NodeFaults):
    """The masters that were full at their last check."""

    def record(self, node: str, memory: Mapping[str, Any]) -> None:
        """Take a node's reply to INFO MEMORY, and log it if the node became full or recovered."""
        limit = memory.get("maxmemory", 0)
        used = memory.get("used_memory", 0) - memory.get("mem_not_counted_for_evict", 0)
        # With another policy, Redis deletes keys instead of refusing writes.
        if limit and used >= _FULL * limit and memory.get("maxmemory_policy") == "noeviction":
            sentence = (
                f"Redis at {node} is full ({limit / 2**20:.0f} MB), so people cannot sign in. "
                "Raise its maxmemory: see docs/how-to/tune-the-servers.md#redis-is-full."
            )
            if node not in self._sentences:
                _log.error("[redis.full] %s", sentence)
            self._sentences[node] = sentence
        elif self._sentences.pop(node, None):
            _log.info("[redis.has_room] Redis at %s has room again, so people can sign in.", node)
