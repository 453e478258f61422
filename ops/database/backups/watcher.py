"""The program on each database host of a cluster that does the work of `saferoute backup --due`.

A cluster's workers cannot do it, because they may read neither the database's files nor the
repository. Run it as `postgres`, with the settings in backup.env.
"""

import logging
import os
import time

import psycopg

from ops.database.backups import command, notes, pgbackrest
from ops.shared.errors import OperatorError

_LOG = logging.getLogger("saferoute.backups")
_EVERY_S = 10


def main() -> None:
    """Look after the backups whenever this host's server is the primary, until stopped."""
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s: %(message)s")
    os.nice(10)
    while True:
        time.sleep(_EVERY_S)
        try:
            if notes.is_due() and (made := command.catch_up(pgbackrest.open_repository())):
                _LOG.info("[backup.made] Made the backup %s.", made.label)
        except psycopg.OperationalError:
            continue  # This host's server is down, which Patroni reports.
        except OperatorError as error:
            _LOG.error("[backup.failed] Could not back up the database: %s. Will retry.", error)


if __name__ == "__main__":
    main()
