"""Allocate free ports for test servers, without ever handing out the same port twice."""

import secrets
import socket
from contextlib import ExitStack

from ops.servers.ports import is_free

_FIRST, _COUNT = 20_000, 10_000
"""The range of ports to allocate.

It lies below the kernel's ephemeral range, so that no outgoing connection takes one of them.
"""
_DEFAULT_BUS_PORTS = range(26379, 26385)
"""A local profile gives these ports to its Redis nodes, and refuses them for any other program."""
_reservations = ExitStack()
"""The UDP sockets that reserve the allocated port numbers until this process ends. Other test
processes fail to bind the same UDP port and skip it, even if the TCP server has not started yet.
"""


def free_port(in_a_row: int = 1, again_after: int = 0) -> int:
    """Return the first of `in_a_row` consecutive ports that are unused and not yet allocated.

    With `again_after`, as many ports are also allocated that much further on.
    """
    while True:
        first = _FIRST + secrets.randbelow(_COUNT - in_a_row - again_after)
        with ExitStack() as taken:
            if all(
                port not in _DEFAULT_BUS_PORTS and is_free(port) and _try_reserve(port, taken)
                for start in {first, first + again_after}
                for port in range(start, start + in_a_row)
            ):
                _reservations.push(taken.pop_all())
                return first


def _try_reserve(port: int, taken: ExitStack) -> bool:
    """Reserve the port, unless another test process has reserved it."""
    mark = taken.enter_context(socket.socket(type=socket.SOCK_DGRAM))
    try:
        # Use another address than the servers, because the scheduler also listens for UDP.
        mark.bind(("127.0.0.254", port))
    except OSError:
        return False
    return True
