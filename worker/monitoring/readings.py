"""Report to the database what it cannot see for itself. The scheduler does so on every host."""

import logging
import socket
import subprocess
import threading
import time
from contextlib import suppress
from typing import Any, NoReturn

import psycopg
from psycopg.types.json import Jsonb

from common.heartbeat import this_program
from common.redis import readings as redis_readings
from common.settings import Settings
from common.system.findings import Finding, reading
from worker.monitoring import auxiliaries, etcd, listeners
from worker.runtime import database
from worker.runtime.command import saferoute

_LOG = logging.getLogger("saferoute.worker")
_FIRST_CHECK_S = 60
"""The delay of the first `saferoute check`, because other programs may still be starting."""
_CHECK_S = 150
_FAILED = "`saferoute check` gave the scheduler no result. Run it on that machine to see why."


def start(values: Settings) -> None:
    """Read the servers often, and run `saferoute check` when the database asks, in threads."""
    threading.Thread(target=_report, args=[values], name="readings", daemon=True).start()


def _report(values: Settings) -> NoReturn:
    begun, checking = time.monotonic(), threading.Thread()
    quorums = [etcd.Quorum(values)] if values.patroni_port and not values.own_servers else []
    while True:
        polled_at = time.monotonic()
        is_check_due = _note(_redis(values), _listeners(values), *map(_etcd, quorums))
        _note_auxiliaries(values)
        if is_check_due and polled_at - begun >= _FIRST_CHECK_S and not checking.is_alive():
            checking = threading.Thread(target=_check, name="check", daemon=True)
            checking.start()
        time.sleep(max(polled_at + redis_readings.EVERY_S - time.monotonic(), 1))


def _redis(values: Settings) -> dict[str, Any]:
    try:
        found = redis_readings.read(values)
    except Exception as error:  # A bad certificate or setting must not end the readings.
        found = [Finding("Redis", "problem", f"cannot be checked: {type(error).__name__}")]
    return reading(redis_readings.PROBE, found, redis_readings.EVERY_S)


def _listeners(values: Settings) -> dict[str, Any]:
    return reading(listeners.PROBE, listeners.read(values), redis_readings.EVERY_S)


def _etcd(quorum: etcd.Quorum) -> dict[str, Any]:
    try:
        found = quorum.read()
    except OSError as error:
        found = [Finding(etcd.PROBE, "warning", f"cannot be checked: {type(error).__name__}")]
    return reading(etcd.PROBE, found, redis_readings.EVERY_S)


def _note_auxiliaries(values: Settings) -> None:
    if runs := auxiliaries.read():
        with suppress(psycopg.Error):
            own = this_program(values, "worker-beat")
            database.call("note_auxiliary_programs", own.host, own.manager, Jsonb(runs))


def _check() -> None:
    try:
        done = saferoute("check", "--scheduled", timeout_s=_CHECK_S, ends_with_us=True)
        has_failed = done.returncode != 0
    except OSError, subprocess.TimeoutExpired:
        has_failed = True
    if has_failed:
        _LOG.warning("[check.failed] %s", _FAILED)
    _note(reading("check", [Finding("check", "problem", _FAILED)] if has_failed else []))


def _note(*readings: dict[str, Any]) -> bool:
    """Report readings, and return whether a check is due. A lost reading shows as unknown."""
    try:
        return bool(database.call("note_readings", socket.gethostname(), Jsonb(readings)))
    except psycopg.Error:
        return False
