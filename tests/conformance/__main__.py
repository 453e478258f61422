"""`python -m tests.conformance FILE`: replay a file of cases on temporary servers."""

import argparse
import os
import shutil
import sys
import tempfile
from itertools import groupby
from pathlib import Path

from tests.conformance.cases import DIFFERENCES, cases, replay
from tests.conformance.server import functions, server
from tests.support.postgres import RUN_FOLDER, TEMPLATE, installed_server


def main() -> None:
    """Print the failures and the totals. Exit with 1 if any case failed."""
    parser = argparse.ArgumentParser(prog="python -m tests.conformance", description=__doc__)
    parser.add_argument("file", type=Path, help="cases, one JSON object a line")
    parser.add_argument(
        "--functions",
        type=Path,
        help="SQL file with the functions that they call; by default conformance_fixtures.sql "
        "beside the cases",
    )
    parser.add_argument("--url", help="a running server that has them, instead of one of its own")
    chosen = parser.parse_args()
    if not chosen.file.is_file():
        parser.error(f"there is no file {chosen.file}")
    found = sorted(cases(chosen.file), key=lambda case: case.config)
    failures: dict[str, list[str]] = {}
    if chosen.url:
        failures = replay(chosen.url, found)
    else:
        beside = chosen.functions or chosen.file.with_name("conformance_fixtures.sql")
        if not beside.is_file():
            parser.error(f"there is no file {beside}: name it with --functions")
        folder = Path(tempfile.mkdtemp(prefix=f"saferoute-test-{os.getpid()}-"))
        folder.chmod(0o755)  # The OS user postgres must be able to enter this folder.
        os.environ[RUN_FOLDER] = str(folder)
        try:
            primary, _ = installed_server(folder / "servers" / "primary")
            primary.server.start()
            try:
                with functions(primary, TEMPLATE, beside):
                    for config, same in groupby(found, key=lambda case: case.config):
                        with server(primary, config) as url:
                            failures |= replay(url, same)
            finally:
                primary.server.stop("immediate")
        finally:
            shutil.rmtree(folder, ignore_errors=True)
    for case in found:
        if case.id in DIFFERENCES:
            print(f"{case.id} is compared with our own answer: {DIFFERENCES[case.id].reason}")
    for name, what in failures.items():
        print(f"{name}: {'; '.join(what)}")
    print(f"{len(found) - len(failures)} passed, {len(failures)} failed")
    sys.exit(bool(failures))


if __name__ == "__main__":
    main()
