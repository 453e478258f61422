"""The three parts of the benchmark: `limit`, `hold` and `overload`.

Each returns its measurements, ready to be stored as JSON.
"""

import asyncio
import csv
import random
import time
from collections.abc import Iterable
from dataclasses import asdict
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from bench.capacity.data import CITY
from bench.capacity.session import Session, Step
from bench.capacity.ways import ways

Measured = dict[str, Any]

HOLD_SHARE = 0.7
OVERLOAD_FACTOR = 3
_HOLD_STEPS = 30
_QUIET_STEPS = 3
"""The number of steps that `hold` measures before it starts the maintenance and the import."""
_IMPORTED_CRIMES = 20_000
"""About a week's crimes of the made-up city."""
_RECOVERY_STEP_S = 5
_RECOVERY_STEPS = 12


async def limit(session: Session, users: Iterable[int], seconds: float) -> Measured:
    """Find the most users that the server can handle, by adding users until a load step fails."""
    steps: list[Step] = []
    for number in users:
        await session.load(number)
        steps.append(await _shown(session, seconds))
        if not steps[-1].has_passed:
            break
    return {
        "data": asdict(session.contents),
        "limit": max((step.users for step in steps if step.has_passed), default=0),
        "steps": [asdict(step) for step in steps],
        "losses": asdict(await session.losses()),
    }


async def hold(session: Session, most_users: int, minutes: float) -> Measured:
    """Sustain 70 % of `most_users` while the daily maintenance and then a crime import run."""
    crimes = _crime_file(session)
    await session.load(round(HOLD_SHARE * most_users))
    steps, memory, jobs = [], [], None
    began = time.monotonic()
    for nth in range(_HOLD_STEPS):
        if nth == _QUIET_STEPS:
            jobs = asyncio.create_task(asyncio.to_thread(_run_jobs, session, crimes, began))
        steps.append(await _shown(session, 60 * minutes / _HOLD_STEPS))
        memory.append(await asyncio.to_thread(session.memory_mb))
        print(f"  memory: {sum(memory[-1].values()):.0f} MB", flush=True)
    assert jobs is not None
    return {
        "steps": [asdict(step) for step in steps],
        "quiet_steps": _QUIET_STEPS,
        "memory_mb": memory,
        "jobs": await jobs,
        "losses": asdict(await session.losses()),
    }


async def overload(session: Session, most_users: int, seconds: float) -> Measured:
    """Run three times `most_users`, then drop to 70 % of `most_users` and time the recovery."""
    await session.load(OVERLOAD_FACTOR * most_users)
    overloaded = await _shown(session, seconds)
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


async def _shown(session: Session, seconds: float) -> Step:
    step = await session.measure(seconds)
    print(step, flush=True)
    return step


def _run_jobs(session: Session, crimes: Path, since: float) -> Measured:
    """Run the partition maintenance and then the crime import.

    Return the start time, end time and error (if any) of each. Times are in seconds after `since`.
    """
    mapping = "id=id,time=time,lon=lon,lat=lat,category=category"
    commands: dict[str, tuple[str | Path, ...]] = {
        "maintenance": ("partitions", "maintain"),
        "import": (
            "import",
            "crime",
            crimes,
            "--city",
            CITY,
            "--source",
            "made-up",
            "--map",
            mapping,
        ),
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
