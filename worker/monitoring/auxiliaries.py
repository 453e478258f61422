"""Ask supervisord about the programs that send no heartbeat, for the verdict on health."""

import os
from contextlib import closing
from http.client import HTTPException
from typing import Any, cast
from xmlrpc.client import Error, ServerProxy

from supervisor.xmlrpc import SupervisorTransport

_WATCHED = {
    *("gateway", "mirror", "reviver", "playground", "model-stand-in"),
    *("etcd", "patroni", "patroni-analysts", "guard", "backup-watcher"),
}
"""PostgreSQL and Redis are left out, because they have concerns of their own."""
_SETTLED_S = 5
"""A program that fails at every start is often running, but never for this long."""


def read() -> dict[str, bool]:
    """Return whether each program runs. Return none if no supervisord answers."""
    url = os.environ.get("SUPERVISOR_SERVER_URL", "")
    if not url.startswith("unix://"):
        return {}
    try:
        with closing(SupervisorTransport(serverurl=url)) as transport:
            proxy = ServerProxy("http://127.0.0.1", transport=transport)
            found = cast(list[dict[str, Any]], proxy.supervisor.getAllProcessInfo())
    except OSError, HTTPException, Error:
        return {}
    return {
        each["name"]: each["statename"] == "RUNNING" and each["now"] - each["start"] >= _SETTLED_S
        for each in found
        if each["name"] in _WATCHED
    }
