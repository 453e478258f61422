"""Measure how many users one server can handle.

If no part is named, limit, step, hold and overload run in turn, which takes about an hour.

The data is built once and stays in --folder, which needs 25 GB. Delete the folder to rebuild it.
"""

import argparse
import signal
from pathlib import Path

import uvloop

from bench.capacity import data, forecast, parts, planner, results
from bench.capacity.server import FOLDER, OneServer, isolate
from bench.capacity.session import Session, session
from bench.harness.cities import map_of
from bench.report import origin
from common.settings import settings

_PARTS = {
    "data": "build the data, or migrate them to the present code",
    "forecast": "replace forecast.json with the planner's present forecast",
    "limit": "raise the users until a step fails",
    "step": f"attribute PostgreSQL's CPU at {parts.STEP_USERS:,} users, or at --users",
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
        help="the first steps of each search for the limit; by default, short probes choose one",
    )
    parser.add_argument("--step", type=int, help="users added in each later step; default: a tenth")
    parser.add_argument("--searches", type=int, default=3, help="default: %(default)s")
    parser.add_argument("--seconds", type=float, default=120, help="length of a step")
    parser.add_argument("--minutes", type=float, default=30, help="length of the hold")
    return parser.parse_args()


async def _search(running: Session, given: argparse.Namespace) -> parts.Measured:
    """Run all searches. Return the median one, with the others under the key `other_searches`."""
    first = given.users or [await parts.starting_point(running)]
    found = [
        await parts.limit(running, first, given.step, given.seconds) for _ in range(given.searches)
    ]
    found.sort(key=lambda each: each["limit"])
    return found.pop((len(found) - 1) // 2) | {"other_searches": found}


async def _measure(server: OneServer, chosen: list[str], given: argparse.Namespace) -> None:
    """Run the chosen parts without restarting the server, and save each result when it is ready."""
    code, stored = origin(), results.load("limit")
    if stored is None and given.part in ("hold", "overload"):
        raise SystemExit("the limit is not known yet: run the part `limit` first")
    most_users = stored["limit"] if stored else 0
    async with session(server) as running:
        if "limit" in chosen:
            measured = await _search(running, given)
            if not (most_users := measured["limit"]):
                raise SystemExit("no step passed: see the failures above")
            results.save("limit", measured, code)
            planner.feed(measured | code)
        if "step" in chosen:
            users = given.users[0] if given.users else parts.STEP_USERS
            results.save("step", await parts.one_step(running, users, given.seconds), code)
        if "hold" in chosen:
            results.save("hold", await parts.hold(running, most_users, given.minutes), code)
        if "overload" in chosen:
            results.save("overload", await parts.overload(running, most_users), code)


def main() -> None:
    """Run the chosen part. By default, run `limit`, `step`, `hold` and `overload`."""
    given = _arguments()
    if given.part != "publish":
        isolate()
    # Treat SIGTERM like Ctrl-C, so that the clean-up code stops the server.
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
    server = OneServer(given.folder.absolute())
    if given.part != "publish" and data.contents(server) is None:
        data.build(server, map_of("Porto"))
    if given.part == "forecast":
        with server.running():
            forecast.write(settings().owner_conninfo)
    chosen = [part for part in ("limit", "step", "overload", "hold") if given.part in (None, part)]
    if chosen or given.part == "data":
        uvloop.run(_measure(server, chosen, given))
    if given.part not in ("data", "forecast"):
        results.publish()


if __name__ == "__main__":
    main()
