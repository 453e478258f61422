"""The parts of the benchmark: `limit`, `step`, `hold` and `overload`.

Each returns its measurements, ready to be stored as JSON.
"""

import asyncio
import csv
import random
import time
from collections.abc import Sequence
from dataclasses import asdict
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.capacity import attribution, search
from bench.capacity.data import CITY, expire_oldest_day
from bench.capacity.session import Session, Step
from bench.capacity.ways import ways
from bench.harness.crimes import CRIME_COLUMNS
from bench.harness.measured import Measured

STEP_USERS = 100_000
HOLD_SHARE = 0.7
OVERLOAD_FACTOR = 3
_PROBE_S = 10
_OVERLOAD_S = 30
_HOLD_STEPS = 30
_QUIET_STEPS = 3
"""The number of steps that `hold` measures before it starts the maintenance and the import."""
_IMPORTED_CRIMES = 20_000
"""About a week's crimes of the made-up city."""
_RECOVERY_STEP_S = 5
_RECOVERY_STEPS = 12


async def starting_point(session: Session) -> int:
    """Estimate with short steps where the searches should begin. These steps do not count."""

    async def probe(users: int) -> bool:
        await session.load(users)
        # One slow call says little in so short a step, so only a lasting overload ends the probes.
        return not (await _shown(session, _PROBE_S, until_failure=True)).failures

    return await search.starting_point(probe)


async def limit(
    session: Session, first: Sequence[int], step: int | None, seconds: float
) -> Measured:
    """Search once for the most users that the server can handle. See `search.find_limit`."""
    steps: list[Step] = []

    async def passes(users: int) -> bool:
        await session.load(users)
        steps.append(await _shown(session, seconds, until_failure=True))
        return steps[-1].has_passed

    return {
        "data": asdict(session.contents),
        "limit": await search.find_limit(passes, first, step),
        "steps": [asdict(each) for each in sorted(steps, key=lambda each: each.users)],
        "losses": asdict(await session.losses()),
    }


async def one_step(session: Session, users: int, seconds: float) -> Measured:
    """Measure one step, and find out where PostgreSQL spends its CPU."""
    await session.load(users)
    before = await asyncio.to_thread(attribution.read, session.db)
    step = await _shown(session, seconds)
    after = await asyncio.to_thread(attribution.read, session.db)
    return {
        "data": asdict(session.contents),
        "steps": [asdict(step)],
        **attribution.between(before, after, step.seconds, step.cores["primary"]),
        "losses": asdict(await session.losses()),
    }


async def hold(session: Session, most_users: int, minutes: float) -> Measured:
    """Sustain 70 % of `most_users` while the daily maintenance and then a crime import run.

    The hold lasts longer than `minutes` if these jobs have not ended by then.
    """
    crimes = _crime_file(session)
    expire_oldest_day(session.db)
    await session.load(round(HOLD_SHARE * most_users))
    steps: list[Step] = []
    memory, jobs = [], None
    began = time.monotonic()
    while len(steps) < _HOLD_STEPS or not (jobs and jobs.done()):
        if len(steps) == _QUIET_STEPS:
            jobs = asyncio.create_task(asyncio.to_thread(_run_jobs, session, crimes, began))
        steps.append(await _shown(session, 60 * minutes / _HOLD_STEPS))
        memory.append(await asyncio.to_thread(session.memory_mb))
        print(f"  memory: {sum(memory[-1].values()):.0f} MB", flush=True)
    return {
        "steps": [asdict(step) for step in steps],
        "quiet_steps": _QUIET_STEPS,
        "memory_mb": memory,
        "jobs": await jobs,
        "losses": asdict(await session.losses()),
    }


async def overload(session: Session, most_users: int) -> Measured:
    """Run three times `most_users`, then drop to 70 % of `most_users` and time the recovery."""
    await session.load(OVERLOAD_FACTOR * most_users)
    overloaded = await _shown(session, _OVERLOAD_S)
    await session.resize(round(HOLD_SHARE * most_users))
    after: list[Step] = []
    while len(after) < _RECOVERY_STEPS and sum(step.has_passed for step in after[-2:]) < 2:
        after.append(await _shown(session, _RECOVERY_STEP_S))
    has_recovered = all(step.has_passed for step in after[-2:])
    return {
        "steps": [asdict(step) for step in (overloaded, *after)],
        "recovery_s": _RECOVERY_STEP_S * (len(after) - 2) if has_recovered else None,
        "losses": asdict(await session.losses()),
    }


async def _shown(session: Session, seconds: float, *, until_failure: bool = False) -> Step:
    step = await session.measure(seconds, until_failure=until_failure)
    print(step, flush=True)
    return step


def _run_jobs(session: Session, crimes: Path, since: float) -> Measured:
    """Run the partition maintenance and then the crime import.

    Return the start time, end time and error (if any) of each. Times are in seconds after `since`.
    """
    options = ("--city", CITY, "--source", "made-up", "--map", CRIME_COLUMNS)
    commands: dict[str, tuple[str | Path, ...]] = {
        "maintenance": ("partitions", "maintain"),
        "import": ("import", "crime", crimes, *options),
    }
    jobs: Measured = {}
    for name, words in commands.items():
        began, error = time.monotonic(), None
        try:
            session.server.saferoute(*words)
        except RuntimeError as failure:
            error = str(failure)
        jobs[name] = {
            "from_s": round(began - since),
            "until_s": round(time.monotonic() - since),
            "error": error,
        }
        print(name, jobs[name], flush=True)
    return jobs


def _crime_file(session: Session) -> Path:
    """Write made-up crimes of the last four weeks, with ids that no earlier run has used."""
    places = [place for way in ways(session.server) for place in way.places]
    path, now = session.server.folder / "new-crimes.csv", datetime.now(UTC)
    with path.open("w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["id", "time", "lon", "lat", "category"])
        for number in range(_IMPORTED_CRIMES):
            at = now - timedelta(days=random.uniform(1, 28))
            lon, lat = (round(each + random.gauss(0, 3e-4), 6) for each in random.choice(places))
            category = random.choice(("Robbery", "Burglary", "Drugs", "Shoplifting"))
            key = f"{session.crowd.run_id}-{number}"
            writer.writerow([key, at.isoformat(timespec="seconds"), lon, lat, category])
    return path
