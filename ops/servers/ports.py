"""Check whether TCP ports are free or in use."""

import socket
from functools import partial

from ops.servers.waiting import wait
from ops.shared.errors import OperatorError


def refuse_taken_ports(ports: dict[str, int], wait_s: float) -> None:
    """Raise OperatorError if one of `ports` is in use, or if this user may not open it.

    Wait up to `wait_s` seconds for each port, in case one of our own programs is still exiting.
    """
    for name, port in ports.items():
        if port < 1024 and not is_free(port) and not listens("127.0.0.1", port):
            raise OperatorError(f"This user may not open port {port} ({name}). Use sudo.")
        wait(
            partial(is_free, port),
            wait_s,
            f"Port {port} ({name}) is taken by another program, perhaps another Safe Route, so "
            "nothing was started. Stop that program, or choose another port.",
        )


def is_free(port: int) -> bool:
    """Return whether the port can be bound on loopback."""
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
        return True


def listens(address: str, port: int) -> bool:
    """Return whether the address accepts connections on this port."""
    with socket.socket() as probe:
        probe.settimeout(1)
        return probe.connect_ex((address, port)) == 0
