"""Observe Patroni's leader key in etcd during a failover."""

import base64
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

import httpx

from ops.deployment.ha.inventory import ETCD_PORT, Host
from tests.ha.scene import Scene
from tests.support.threads import in_background

_EVERY_S = 0.05


@dataclass
class Seen:
    """CLOCK_MONOTONIC times at which the key changed, or None until that is observed."""

    gone: float | None = None
    """When the old primary no longer held the key."""
    taken: float | None = None
    """When another host held it."""


@contextmanager
def watched(scene: Scene, holder: Host) -> Iterator[Seen]:
    """Record changes of the leader key during the `with` block, by polling etcd on the hosts other
    than `holder`.
    """
    seen, over = Seen(), threading.Event()
    with in_background([lambda: _watch(scene, holder, seen, over)], over):
        yield seen


def remove_key(scene: Scene, holder: Host) -> None:
    """Delete the leader key. Unless `holder` is certainly down, this risks two primaries."""
    url = f"http://{_others(scene, holder)[0].at(ETCD_PORT)}/v3/kv/deleterange"
    httpx.post(url, json=_key(scene), timeout=5).raise_for_status()


def _watch(scene: Scene, holder: Host, seen: Seen, over: threading.Event) -> None:
    asked = _key(scene)
    with httpx.Client(timeout=0.5) as client:
        while not over.wait(_EVERY_S) and seen.taken is None:
            for host in _others(scene, holder):
                try:
                    answer = client.post(f"http://{host.at(ETCD_PORT)}/v3/kv/range", json=asked)
                    found = answer.raise_for_status().json().get("kvs", [])
                except httpx.HTTPError:
                    continue
                who = base64.b64decode(found[0]["value"]).decode() if found else None
                if who != holder.name:
                    seen.gone = seen.gone or time.monotonic()
                if who not in (None, holder.name):
                    seen.taken = time.monotonic()
                break


def _others(scene: Scene, host: Host) -> list[Host]:
    return [each for each in scene.cluster.inventory.hosts if each != host]


def _key(scene: Scene) -> dict[str, str]:
    path = f"/saferoute/{scene.cluster.inventory.name}/leader"
    return {"key": base64.b64encode(path.encode()).decode()}
