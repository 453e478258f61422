"""A watchdog that runs on each PostgreSQL host, for two failures that Patroni does not handle.

**A full disk.** PostgreSQL then rejects writes but keeps running, and Patroni considers it healthy.
In tests/ha, no call for help was accepted during 130 s of a full disk, although the standbys were
fine. So the guard switches over before the disk fills.

**The etcd leader.** Patroni promotes a standby only after the dead primary's lease in etcd expires.
If the dead host was also etcd's leader, the newly elected leader restarts that lease's timer. This
prolongs the time without a primary by up to 3 s. So the guard moves etcd's leadership away from the
primary's host.

Run it as `postgres` with Patroni's Python:

    python guard.py /etc/saferoute/patroni.yaml
"""

import base64
import itertools
import json
import logging
import os
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

import urllib3
import yaml

LEAST = 512 * 1024 * 1024
"""The guard requests a switchover if fewer bytes than this are free.

It is room for 32 WAL segments, which is enough for the writes until another host takes over.
"""
EVERY_S = 1.0
PAUSE_S = 60.0
"""Seconds to pause after a switchover attempt.

Without the pause, the primary role would move from host to host continually if all disks were full.
"""
TIMEOUT_S = 60.0
ETCD_EVERY = 5
"""The number of disk checks per check of etcd."""

logger = logging.getLogger("guard")


def free(folder: Path) -> int:
    """Return the bytes of disk space available to PostgreSQL."""
    found = os.statvfs(folder)
    return found.f_bavail * found.f_frsize


def hand_over(settings: Path, name: str) -> str:
    """Request a switchover to any suitable standby, and return patronictl's last message.

    Patroni rejects the request if this host is not the primary.
    """
    control = Path(sys.executable).with_name("patronictl")
    done = subprocess.run(
        [control, "-c", settings, "switchover", "--leader", name, "--force"],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
        timeout=TIMEOUT_S,
    )
    said = [line.strip() for line in done.stdout.splitlines() if line.strip()]
    return next((line for line in reversed(said) if line[0] not in "+|"), "nothing")


class Etcd:
    """A client for the etcd members' JSON gateways."""

    def __init__(self, known: dict[str, Any]) -> None:
        """`known` is Patroni's parsed configuration."""
        values = known["etcd3"]
        self._urls = [f"{values.get('protocol', 'http')}://{host}" for host in values["hosts"]]
        mine = known["restapi"]["connect_address"].rpartition(":")[0]
        self._own = next(url for url in self._urls if f"//{mine}:" in url)
        self._leader_key = f"{known['namespace']}{known['scope']}/leader"
        self._name = known["name"]
        self._http = urllib3.PoolManager(
            timeout=1,
            retries=False,
            ca_certs=values.get("cacert"),
            cert_file=values.get("cert"),
            key_file=values.get("key"),
        )

    def give_up_lead(self) -> str | None:
        """If this host is both etcd's leader and the PostgreSQL primary, move etcd's leadership.

        Return the new leader's URL, or None if the leadership was not moved.
        """
        own = self._ask(self._own, "maintenance/status")
        if own["leader"] != own["header"]["member_id"] or not self._is_primary():
            return None
        for url in self._urls:
            if url != self._own and (other := self._follower(url, own["leader"])):
                self._ask(self._own, "maintenance/transfer-leadership", targetID=other)
                return url
        return None

    def _is_primary(self) -> bool:
        key = base64.b64encode(self._leader_key.encode()).decode()
        found = self._ask(self._own, "kv/range", key=key).get("kvs", [])
        return [base64.b64decode(each["value"]).decode() for each in found] == [self._name]

    def _follower(self, url: str, leader: str) -> str | None:
        """Return the id of the member at `url`, if it responds and follows this leader."""
        try:
            values = self._ask(url, "maintenance/status")
        except urllib3.exceptions.HTTPError:
            return None
        return values["header"]["member_id"] if values.get("leader") == leader else None

    def _ask(self, url: str, what: str, **words: str) -> dict[str, Any]:
        answer = self._http.request("POST", f"{url}/v3/{what}", body=json.dumps(words))
        if answer.status != 200:
            raise urllib3.exceptions.HTTPError(f"{what}: {answer.data.decode(errors='replace')}")
        found: dict[str, Any] = json.loads(answer.data)
        return found


def check_etcd(etcd: Etcd) -> None:
    """Move etcd's leadership if necessary. Do nothing if etcd is unreachable."""
    try:
        if to := etcd.give_up_lead():
            logger.info(
                "[etcd.leader_moved] Moved etcd's leadership to %s, away from the primary "
                "database's host, to keep failovers fast.",
                to,
            )
    except (urllib3.exceptions.HTTPError, ValueError, KeyError) as error:
        logger.debug("[etcd.check_failed] Could not check etcd's leader: %s. Will retry.", error)


def check_disk(folder: Path, settings: Path, name: str) -> None:
    """Switch over if the disk is nearly full."""
    left = free(folder)
    if left >= LEAST:
        return
    logger.error(
        "[disk.nearly_full] Only %d MB are left on PostgreSQL's disk. Free some space: see "
        "docs/how-to/troubleshoot.md#the-disk-is-nearly-full.",
        left // 2**20,
    )
    try:
        logger.warning(
            "[switchover.requested] Asked Patroni to move the primary database off this host, "
            "whose disk is nearly full. It answered: %s",
            hand_over(settings, name),
        )
    except subprocess.TimeoutExpired:
        logger.warning(
            "[switchover.timed_out] Patroni did not answer the request to move the primary "
            "database within %g s. Will retry.",
            TIMEOUT_S,
        )
    time.sleep(PAUSE_S)


def main(settings: Path) -> None:
    """Run the checks until the process is stopped."""
    known = yaml.safe_load(settings.read_text())
    # Check the data directory's parent, which is on the same disk. The data directory itself may
    # not exist yet.
    folder = Path(known["postgresql"]["data_dir"]).parent
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s: %(message)s")
    etcd = Etcd(known)
    for tick in itertools.count():
        check_disk(folder, settings, known["name"])
        if tick % ETCD_EVERY == 0:
            check_etcd(etcd)
        time.sleep(EVERY_S)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
