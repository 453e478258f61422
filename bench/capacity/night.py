"""The part `night`: a steady load on the aged server, with all the upkeep of a night."""

import asyncio
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict

import psutil

from bench.capacity import attribution, data
from bench.capacity.events import EVENTS, Actors
from bench.capacity.parts import HOLD_SHARE
from bench.capacity.session import Session
from bench.harness import year
from bench.harness.measured import Measured
from bench.harness.postgres import one

MINUTES = 60
_QUIET_STEPS = 10
"""The steps at each end of the night, in which only the unanswered alarms go on."""
_COUNTERS = """
select json_build_object(
    'wal_bytes', pg_current_wal_lsn() - '0/0',
    'checkpoint', (pg_control_checkpoint()).redo_lsn,
    'autovacuums', (select sum(autovacuum_count) from pg_stat_user_tables),
    'oldest_snapshot_s', (
        select coalesce(date_part('epoch', now() - min(xact_start)), 0) from pg_stat_activity
        where backend_xmin is not null and backend_type = 'client backend'
    )
)
"""


async def run(
    session: Session,
    most_users: int,
    minutes: float,
    events: Sequence[str],
    keep: Callable[[Measured], None],
) -> Measured:
    """Sustain 70 % of `most_users` in 60 steps, and pass all results so far to `keep` after each.

    If an event ends late, the night is longer, so that its last ten steps are quiet.
    """
    # The events' commands must not use up the threads that the measurements need.
    asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(len(EVENTS) + 2))
    crowd, step_s = session.crowd, 60 * minutes / MINUTES
    data.expire_oldest_day(session.db)
    actors = Actors(session, 60 * minutes)
    crowd.alerts.clear()
    crowd.pressed = 0
    await session.load(round(HOLD_SHARE * most_users))
    steps: list[Measured] = []
    found = {"data": asdict(session.contents), "quiet_steps": _QUIET_STEPS, "steps": steps}
    played = found["events"] = {}
    before, began = await asyncio.to_thread(attribution.read, session.db), time.monotonic()

    async def play(name: str) -> None:
        while len(steps) < EVENTS[name].minute:
            await asyncio.sleep(step_s / 60)
        await asyncio.gather(*(tasks[other] for other in EVENTS[name].after if other in tasks))
        played[name] = {"from_s": round(time.monotonic() - began)}
        try:
            played[name]["done"] = await EVENTS[name].play(actors)
        except Exception as error:  # One failed event must not cost the rest of the hour.
            played[name]["error"] = repr(error)
        played[name]["until_s"] = round(time.monotonic() - began)
        print(name, played[name], flush=True)

    tasks = {name: asyncio.create_task(play(name)) for name in events}
    last = MINUTES
    while len(steps) < last:
        if any(not task.done() for name, task in tasks.items() if name != "alarms"):
            last = max(last, len(steps) + 1 + _QUIET_STEPS)
        left = began + (len(steps) + 1) * step_s - time.monotonic()
        step = await session.measure(max(left, step_s / 2))
        print(f"step {len(steps) + 1}: {step}", flush=True)
        state = {"until_s": round(time.monotonic() - began, 1)}
        steps.append(asdict(step) | state | await asyncio.to_thread(_state, session))
        if len(steps) == _QUIET_STEPS:
            after = await asyncio.to_thread(attribution.read, session.db)
            cores = sum(each["cores"]["primary"] for each in steps) / len(steps)
            found |= attribution.between(before, after, time.monotonic() - began, cores)
        keep(found)
    await asyncio.gather(*tasks.values())
    found["losses"] = asdict(await session.losses())
    found["ended"] = [part for pid, part in session.programs.items() if not psutil.pid_exists(pid)]
    found["sos_failed"] = crowd.pressed - len(crowd.alerts)
    found["last_sos_ms"] = 1000 * max(crowd.record.seconds["sos"], default=0)
    session.db.execute(year.END_ALERTS)
    return found


def _state(session: Session) -> Measured:
    # PostgreSQL's shared buffers are most of the memory, and would hide the growth of a process.
    memory = {"memory_mb": session.memory_mb(), "private_mb": session.memory_mb("Pss_Anon")}
    return memory | one(session.db, _COUNTERS)
