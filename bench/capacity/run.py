"""Measure how many users one server can handle.

If no part is named, limit, step, night, hold and overload run in turn, for over two hours.

The data is built once and stays in --folder, which needs 45 GB. Delete the folder to rebuild it.
"""

import argparse
from functools import partial
from pathlib import Path

import uvloop

from bench.capacity import data, forecast, night, parts, planner, results
from bench.capacity.events import EVENTS
from bench.capacity.server import FOLDER, OneServer, isolate
from bench.capacity.session import Session, session
from bench.harness import year
from bench.harness.measured import Measured, load, save
from bench.harness.processes import interrupt_on_sigterm
from bench.report import origin
from common.settings import settings

_PARTS = {
    "data": "build the data, or migrate them to the present code",
    "forecast": "replace forecast.json with the planner's present forecast",
    "limit": "raise the users until a step fails",
    "step": f"attribute PostgreSQL's CPU at {parts.STEP_USERS:,} users, or at --users",
    "overload": "apply three times the stored limit, then let the server recover",
    "hold": "keep 70 percent of the stored limit, with maintenance and an import",
    "night": "keep 70 percent of the stored limit, with all the upkeep of a night",
    "plan": "fit the planner to the stored limit and night, and to bench/primary",
    "publish": "write result.json and the plots from the stored measurements",
}
_LOADS = ("limit", "step", "night", "hold", "overload")


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    described = "; ".join(f"{name}: {meaning}" for name, meaning in _PARTS.items())
    parser.add_argument("parts", nargs="*", default=_LOADS, help=described)
    parser.add_argument("--folder", type=Path, help=f"default: {FOLDER}")
    parser.add_argument(
        "--users",
        type=int,
        nargs="+",
        help="the first steps of each search for the limit; by default, short probes choose one",
    )
    parser.add_argument("--step", type=int, help="users added in each later step; default: a tenth")
    parser.add_argument("--searches", type=int, default=3, help="default: %(default)s")
    parser.add_argument("--seconds", type=float, default=120, help="length of a step")
    parser.add_argument("--minutes", type=float, help="length of the hold (30) or the night (60)")
    parser.add_argument("--events", nargs="+", choices=EVENTS, help="repeat these of the night")
    parser.add_argument(
        "--trial", action="store_true", help=f"use little data, and save in {year.TRIAL_FOLDER}"
    )
    given = parser.parse_args()
    if unknown := set(given.parts) - set(_PARTS):
        parser.error(f"there is no part {unknown.pop()}: choose from {', '.join(_PARTS)}")
    return given


async def _search(running: Session, given: argparse.Namespace) -> Measured:
    """Run all searches. Return the median one, with the others under the key `other_searches`."""
    first = given.users or [await parts.starting_point(running)]
    found = [
        await parts.limit(running, first, given.step, given.seconds) for _ in range(given.searches)
    ]
    found.sort(key=lambda each: each["limit"])
    return found.pop((len(found) - 1) // 2) | {"other_searches": found}


async def _measure(server: OneServer, output: Path, given: argparse.Namespace) -> None:
    """Run the chosen parts without restarting the server, and save each result when it is ready."""
    code, stored, chosen = origin(), load(output, "limit"), set(given.parts)
    if stored is None and "limit" not in chosen and chosen & {"night", "hold", "overload"}:
        raise SystemExit("the limit is not known yet: run the part `limit` first")
    most_users = stored["limit"] if stored else 0
    keep = partial(save, output, origin=code)
    async with session(server) as running:
        if "limit" in chosen:
            measured = await _search(running, given)
            if not (most_users := measured["limit"]):
                raise SystemExit("no step passed: see the failures above")
            keep("limit", measured)
        if "step" in chosen:
            users = given.users[0] if given.users else parts.STEP_USERS
            keep("step", await parts.one_step(running, users, given.seconds))
        if "night" in chosen:
            minutes, events = given.minutes or night.MINUTES, given.events or list(EVENTS)
            progress = partial(save, server.folder, "night_so_far", origin=code)
            measured = await night.run(running, most_users, minutes, events, progress)
            keep("night_repeated" if given.events else "night", measured)
        if "hold" in chosen:
            keep("hold", await parts.hold(running, most_users, given.minutes or 30))
        if "overload" in chosen:
            keep("overload", await parts.overload(running, most_users))


def main() -> None:
    """Run the chosen parts."""
    given = _arguments()
    chosen = set(given.parts)
    output = year.TRIAL_FOLDER / "bench/capacity" if given.trial else Path(__file__).parent
    interrupt_on_sigterm()
    if chosen - {"plan", "publish"}:
        isolate()
        folder = given.folder or (year.TRIAL_FOLDER / "server" if given.trial else FOLDER)
        server = OneServer(folder.absolute())
        if data.contents(server) is None:
            data.build(server, given.trial)
        if "forecast" in chosen:
            with server.running():
                forecast.write(settings().owner_conninfo)
        if chosen & {"data", *_LOADS}:
            uvloop.run(_measure(server, output, given))
    if "plan" in chosen:
        planner.update(output, given.trial)
    if chosen - {"data", "forecast"}:
        results.publish(output)


if __name__ == "__main__":
    main()
