"""Ask supervisord or systemd about the programs that send no heartbeat, for the verdict."""

import os
from http.client import HTTPException
from pathlib import Path
from xmlrpc.client import Error

from common.heartbeat import enabled_units
from common.system import supervisord

_WATCHED = {
    *("gateway", "mirror", "reviver", "playground", "model-stand-in"),
    *("etcd", "patroni", "patroni-analysts", "guard", "backup-watcher"),
}
"""PostgreSQL and Redis are left out, because they have concerns of their own."""
_SETTLED_S = 5
"""A program that fails at every start is often running, but never for this long."""


def read() -> dict[str, bool]:
    """Return whether each program runs. Return none if that cannot be found out."""
    url = os.environ.get("SUPERVISOR_SERVER_URL", "")
    return _of_supervisord(url) if url.startswith("unix://") else of_systemd()


def of_systemd(root: Path = Path("/")) -> dict[str, bool]:
    """Return whether each enabled unit runs. systemd keeps a control group only while it does."""
    try:
        own = (root / "proc/self/cgroup").read_text().strip().removeprefix("0::/")
        groups = {each.name for each in (root / "sys/fs/cgroup" / own).parent.iterdir()}
    except OSError:
        return {}
    if not Path(own).match("saferoute-worker-beat.service"):
        return {}
    wanted = _WATCHED.intersection(enabled_units(root / "etc/systemd/system") or ())
    return {name: f"saferoute-{name}.service" in groups for name in wanted}


def _of_supervisord(url: str) -> dict[str, bool]:
    try:
        found = supervisord.call(url, "getAllProcessInfo")
    except OSError, HTTPException, Error:
        return {}
    return {
        each["name"]: each["statename"] == "RUNNING" and each["now"] - each["start"] >= _SETTLED_S
        for each in found
        if each["name"] in _WATCHED
    }
