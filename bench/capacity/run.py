"""Measure how many users one server can handle.

If no part is named, limit, overload and hold run in turn, which takes about an hour.

The data is built once and stays in --folder, which needs 25 GB. Delete the folder to rebuild it.
"""

import argparse
import itertools
import os
import signal
from pathlib import Path

import uvloop

from bench.capacity import data, forecast, parts, results
from bench.capacity.server import FOLDER, OneServer
from bench.capacity.session import session
from bench.report import REPOSITORY, origin
from common.settings import settings

MAP = Path(
    os.environ.get("SAFEROUTE_SHARED", REPOSITORY.parent / "shared"), "data/osm/porto.osm.pbf"
)
_PARTS = {
    "data": "build the data",
    "forecast": "replace forecast.json with the planner's present forecast",
    "limit": "raise the users until a step fails",
    "overload": "apply three times the stored limit, then let the server recover",
    "hold": "keep 70 percent of the stored limit, with maintenance and an import",
    "publish": "write result.json and the plot from the stored measurements",
}


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    described = "; ".join(f"{name}: {meaning}" for name, meaning in _PARTS.items())
    parser.add_argument("part", nargs="?", choices=_PARTS, help=described)
    parser.add_argument("--folder", type=Path, default=FOLDER, help="default: %(default)s")
    parser.add_argument(
        "--users",
        type=int,
        nargs="+",
        default=[50_000, 100_000],
        help="the first steps of the search for the limit",
    )
    parser.add_argument("--step", type=int, default=20_000, help="users added in each later step")
    parser.add_argument("--seconds", type=float, default=30, help="length of a step or overload")
    parser.add_argument("--minutes", type=float, default=30, help="length of the hold")
    return parser.parse_args()


async def _measure(server: OneServer, chosen: list[str], given: argparse.Namespace) -> None:
    """Run the chosen parts without restarting the server, and save each result when it is ready."""
    code, stored = origin(), results.load("limit")
    if stored is None and "limit" not in chosen:
        raise SystemExit("the limit is not known yet: run the part `limit` first")
    most_users = stored["limit"] if stored else 0
    async with session(server) as running:
        if "limit" in chosen:
            users = itertools.chain(given.users[:-1], itertools.count(given.users[-1], given.step))
            measured = await parts.limit(running, users, given.seconds)
            if not (most_users := measured["limit"]):
                raise SystemExit("the first step failed: begin with fewer --users")
            results.save("limit", measured, code)
        if "overload" in chosen:
            results.save("overload", await parts.overload(running, most_users, given.seconds), code)
        if "hold" in chosen:
            results.save("hold", await parts.hold(running, most_users, given.minutes), code)


def main() -> None:
    """Run the chosen part. By default, run `limit`, `overload` and `hold`."""
    given = _arguments()
    # Treat SIGTERM like Ctrl-C, so that the clean-up code stops the server.
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
    server = OneServer(given.folder)
    if given.part != "publish" and data.contents(server) is None:
        data.build(server, MAP, data.Size())
    if given.part == "forecast":
        with server.running():
            forecast.write(settings().owner_conninfo)
    if chosen := [part for part in ("limit", "overload", "hold") if given.part in (None, part)]:
        uvloop.run(_measure(server, chosen, given))
    if given.part not in ("data", "forecast"):
        results.publish()


if __name__ == "__main__":
    main()
