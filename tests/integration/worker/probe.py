"""`python -m tests.integration.worker.probe QUEUE`: a worker whose tasks record that they ran."""

import sys
import time

from worker.__main__ import main
from worker.app import app
from worker.runtime import database


@app.task(name="probe")
def probe(note: str) -> None:
    _record(note)


@app.task(name="hold")
def hold(note: str, until: str) -> None:
    """Record `note`, then block until another task has recorded `until`."""
    _record(note)
    while not _is_recorded(until):
        time.sleep(0.05)


@database.retry_on_disconnect
def _record(note: str) -> None:
    with database._pool().connection() as connection:
        connection.execute("insert into probes (note) values (%s)", [note])


@database.retry_on_disconnect
def _is_recorded(note: str) -> bool:
    with database._pool().connection() as connection:
        return connection.execute("select from probes where note = %s", [note]).rowcount > 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
