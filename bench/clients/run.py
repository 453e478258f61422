"""Measure what a long offline queue costs the clients, and how it delays a new position."""

import asyncio
import contextlib
import sys
import uuid
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psycopg

from bench.harness.figures import median_round
from bench.harness.processes import temporary_folder
from bench.harness.servers import access_token, api, bench_redis, pair
from bench.report import Result, update_result
from tests.support.node import built_client
from tests.support.ports import free_port

HERE = Path(__file__).parent
APPS = {"TypeScript": ("node", HERE / "app.mjs"), "Python": (sys.executable, HERE / "app.py")}
ROUNDS = 3
SHORT, LONG = 576, 5760  # 48 minutes and eight hours, with a position every five seconds
BACKLOG, WALK_S, BYTES_PER_S = 1000, 20, 8000
AGE = """
select extract(epoch from now() - greatest(max(a.position_at), max(p.recorded_at)))::float8
from core.alerts as a left join core.alert_positions as p using (alert_id) where a.user_id = %s
"""
STORED = "select count(*) from core.journey_points where user_id = %s"


async def slow_link(port: int, api_port: int) -> asyncio.Server:
    """Relay connections that share one link."""
    link = asyncio.Lock()

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(ConnectionError):
            while packet := await reader.read(1400):
                async with link:
                    await asyncio.sleep(len(packet) / BYTES_PER_S)
                writer.write(packet)

    async def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        responses, requests = await asyncio.open_connection("127.0.0.1", api_port)
        await asyncio.gather(relay(reader, requests), relay(responses, writer))

    return await asyncio.start_server(connect, "127.0.0.1", port)


@dataclass
class Phones:
    """Runs the apps, each time for a new person."""

    db: psycopg.Connection[Any]
    port: int

    def one(self, query: str, person: str) -> Any:
        """Return the single value of a query."""
        return self.db.execute(query, [person]).fetchall()[0][0]

    async def walk(self, app: str, port: int, count: int, seconds: int) -> dict[str, float]:
        """Return the ms of CPU for one `record` and for sending, and the greatest age in s."""
        person, age = str(uuid.uuid4()), 0.0
        with temporary_folder() as folder:
            given = (f"http://127.0.0.1:{port}", access_token(person), folder / "phone")
            process = await asyncio.create_subprocess_exec(
                *APPS[app], *given, str(count), str(seconds), stdout=asyncio.subprocess.PIPE
            )
            while process.returncode is None:
                age = max(age, self.one(AGE, person) or 0)
                await asyncio.sleep(0.1)
            queuing, sending = map(float, (await process.communicate())[0].split())
        assert self.one(STORED, person) == count + seconds // 5, "every position has arrived"
        return {"record": queuing / count * 1000, "drain": sending * 1000, "age": age}

    async def age(self, app: str, count: int) -> float:
        """Return the greatest age of the alert's position on a slow link."""
        async with await slow_link(port := free_port(), self.port):
            return (await self.walk(app, port, count, WALK_S))["age"]

    async def measure(self, app: str) -> list[Result]:
        """Compare a long queue with a short one."""
        rounds = defaultdict(list)
        for _ in range(ROUNDS):
            short, long = [await self.walk(app, self.port, count, 0) for count in (SHORT, LONG)]
            short["age"], long["age"] = await asyncio.gather(
                self.age(app, 1), self.age(app, BACKLOG)
            )
            for name in long:
                rounds[name].append({"long": long[name], "short": short[name]})
        results = []
        for name, measure, unit, against, goal in (
            ("record", "CPU to queue one of eight hours of positions", "ms", "48 minutes", None),
            ("drain", "CPU to send eight hours of positions", "ms", "48 minutes", "<= 12"),
            # With a position every 5 s, the baseline is 5 s or a little more.
            ("age", "oldest position at 64 kbit/s behind 1,000", "s", "no backlog", "<= 2.7"),
        ):
            own, base = median_round(rounds[name], "long", "short")
            results.append(
                Result(f"{app}: {measure}", own, unit, against, own / base, goal, ROUNDS)
            )
        return results


async def measure_both(phones: Phones) -> list[Result]:
    """Measure the clients side by side, because they mostly wait."""
    return [each for part in await asyncio.gather(*map(phones.measure, APPS)) for each in part]


def main() -> None:
    """Measure and write the result."""
    built_client()
    with (
        pair() as servers,
        bench_redis() as redis,
        servers.primary.connect() as db,
        api(servers, redis) as port,
    ):
        results = asyncio.run(measure_both(Phones(db, port)))
    update_result(HERE, "A long offline queue", results)


if __name__ == "__main__":
    main()
