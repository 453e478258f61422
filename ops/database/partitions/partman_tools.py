"""Run the pg_partman scripts that are safe for tables partitioned by both time and region.

The scripts come with Debian's pg_partman package and use the system's Python. The password is
passed in the environment, because every user of the machine can read a command's arguments.
"""

import os
import subprocess
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Annotated

import psycopg
import typer

from common.settings import settings
from ops.servers.postgres import bin_directory
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import progress

_PYTHON = "/usr/bin/python3"
_REFUSED = {
    "dump_partition": (
        "it would dump no rows of nested partitions and then drop them, which loses data. Use "
        "`saferoute partitions retire` instead"
    ),
    "reapply_indexes": (
        "it is not needed, because PostgreSQL itself keeps the indexes of every partition"
    ),
}
_UNIQUE = "check_unique_constraint"
_VACUUM = "vacuum_maintenance"
_OURS = {
    "parent": "use --set instead",
    "connection": "the script always connects as saferoute_owner",
    "version": "the script has the version of pg_partman",
}
_NO_PERIODS = "pg_partman does not know the nested partitions of regions"
_REFUSED_OPTIONS = {
    _UNIQUE: {**_OURS, "column_list": "the table's own key is always checked"},
    _VACUUM: {
        **_OURS,
        "all": "all partitioned tables are vacuumed unless --set names one",
        "full": "it locks each partition against readers and writers until it is rewritten",
        "interval": _NO_PERIODS,
        "type": _NO_PERIODS,
    },
}
_KEY = "select array_to_string(core.logical_key(%s::regclass), ',')"
_PERIODS = """
select format('%%s.%%s', n.nspname, c.relname)
from core.periods(%s::regclass) as p inner join pg_class as c on c.oid = p.period
inner join pg_namespace as n on n.oid = c.relnamespace
where c.relkind = 'p' order by p.lower_bound
"""


def tool(
    context: typer.Context,
    name: Annotated[str, typer.Argument(help="check_unique_constraint or vacuum_maintenance.")],
    only: Annotated[
        str | None, typer.Option("--set", help="One partition set. Default: all.")
    ] = None,
) -> None:
    """Run a pg_partman script on every partitioned table.

    The script runs as the owner of the tables. Put the script's own options last.

    check_unique_constraint reads the columns that should identify each row (the logical key), and
    prints the values that occur more than once. The exit code is 1 if there are any. The script
    holds every value in memory. Options: --index_scan, --simple, --temp FOLDER.

    vacuum_maintenance vacuums the leaf partitions whose transaction ID age exceeds
    vacuum_freeze_min_age, so a second run skips the ones already vacuumed. Options: --freeze,
    --vacuum_freeze_min_age N, --dryrun, --quiet.
    """
    name = name.removesuffix(".py")
    if name in _REFUSED:
        raise OperatorError(f"{name} cannot be used on Safe Route's tables: {_REFUSED[name]}")
    if name not in _ACTIONS:
        raise OperatorError(
            f"{name} is not a tool of pg_partman: choose one of {', '.join(_ACTIONS)}"
        )
    _refuse_options(name, context.args)
    script = _script(name)
    with maintenance.connect() as connection:
        known = maintenance.partition_sets(connection)
        sets = [maintenance.find_set(connection, only)] if only else known
        is_good = _ACTIONS[name](connection, sets, [_PYTHON, str(script), *context.args])
    if not is_good:
        raise typer.Exit(1)


def _refuse_options(name: str, options: Sequence[str]) -> None:
    refused = _REFUSED_OPTIONS[name]
    for option in options:
        text = option.partition("=")[0].lstrip("-")
        is_short = option.startswith("-") and not option.startswith("--")
        for long, reason in refused.items():
            # Reject any prefix of a forbidden option too, because the script's argparse accepts
            # abbreviated options.
            begins = text[:1] == long[0] if is_short else long.startswith(text)
            if option.startswith("-") and begins:
                raise OperatorError(f"{option} cannot be used here: {reason}")


def _script(name: str) -> Path:
    script = bin_directory() / f"{name}.py"
    major = bin_directory().parent.name
    if not script.exists():
        raise OperatorError(
            f"{script} is not installed: it comes with the package postgresql-{major}-partman"
        )
    if subprocess.run([_PYTHON, "-c", "import psycopg2"], capture_output=True).returncode:
        raise OperatorError(f"{name} needs the package python3-psycopg2")
    return script


def _check_unique(
    connection: psycopg.Connection, sets: Sequence[maintenance.PartitionSet], command: Sequence[str]
) -> bool:
    """Print the duplicate logical keys of each partitioned table. Return True if there are none."""
    bad = []
    with progress() as bar:
        for entry in bar.track(sets, description="sets"):
            (key,) = connection.execute(_KEY, [entry.parent]).fetchone()  # type: ignore[misc]
            found = _run([*command, "--quiet", "--parent", entry.parent, "--column_list", key])
            verdict = f"more than one row has the same {key}:" if found else f"{key} is unique"
            typer.echo(f"{entry.parent}: {verdict}")
            typer.echo(found, nl=False)
            bad += [entry] if found else []
    return not bad


def _vacuum(
    connection: psycopg.Connection, sets: Sequence[maintenance.PartitionSet], command: Sequence[str]
) -> bool:
    """Run the vacuum script on each time partition, rather than once on the top-level table.

    The script chooses what to vacuum by transaction ID age. Time partitions have no such age,
    because they are partitioned tables themselves, so given the top-level table it would treat them
    all as old. Each run would then vacuum every leaf partition twice: through its time partition
    and through the top-level table.
    """
    with progress() as bar:
        for entry in sets:
            periods = [name for (name,) in connection.execute(_PERIODS, [entry.parent])]
            for period in bar.track(periods, description=entry.name):
                typer.echo(_run([*command, "--noparent", "--parent", period]), nl=False)
    return True


_ACTIONS = {_UNIQUE: _check_unique, _VACUUM: _vacuum}


def _run(command: Iterable[str]) -> str:
    """Run a script as the role `saferoute_owner` and return its output.

    Raise OperatorError if the script fails.
    """
    values = settings()
    environment = {**os.environ, "PGAPPNAME": "saferoute upkeep"}
    if values.owner_password is not None:
        environment["PGPASSWORD"] = values.owner_password.get_secret_value()
    process = subprocess.run(
        [*command, "--connection", values.conninfo("saferoute_owner", None)],
        capture_output=True,
        text=True,
        check=False,
        env=environment,
    )
    if process.returncode:
        lines = (process.stdout + process.stderr).strip().splitlines()
        raise OperatorError(
            lines[-1]
            if lines
            else (
                f"pg_partman's script failed with exit code {process.returncode} and no output: "
                "see PostgreSQL's log"
            )
        )
    return process.stdout
