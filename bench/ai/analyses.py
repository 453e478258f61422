"""Measures model calls and costs when 1,000 people request analyses of the same streets at once.

The baseline makes one call for each person and cell.
"""

import asyncio
import json
import random
import statistics
import time
import uuid
from datetime import UTC, datetime
from typing import Any

import httpx
from genai_prices import Usage as Tokens
from genai_prices import calc_price

from bench.ai.platform import AT, Platform, headers
from bench.harness.postgres import one
from bench.report import Result
from common.settings import Settings
from worker.analyses import instructions
from worker.models import Ask
from worker.models.providers import provider

PEOPLE = 1000
_PAIRS = 150
_SAMPLE = 20


async def measure(running: Platform) -> list[Result]:
    """Measure the number of model calls, the saving from each optimisation, and the latency of a
    cached analysis.
    """
    cold, passes = await _all_ask(running)
    spent = one(running.db, "select sum(cost)::float8 from core.ai_calls where state = 'settled'")
    warm, _ = await _all_ask(running)
    what = f"{PEOPLE:,} analyses at once over {running.cells} cells"
    return [
        Result(f"{what}: calls to models, cold", cold, "calls", goal="<= 9"),
        Result(f"{what}: calls to models, warm", warm, "calls", goal="<= 0"),
        *_costs(running, passes, spent),
        await _cached(running),
    ]


async def _all_ask(running: Platform) -> tuple[int, int]:
    """Request an analysis for every person at once.

    Return the number of model calls, and the sum of the cells that the requested walks pass
    through.
    """
    httpx.delete(f"{running.provider}/stats")
    pick = random.Random(2)
    chosen = [pick.randrange(len(running.walks)) for _ in range(PEOPLE)]
    async with httpx.AsyncClient(
        timeout=300, limits=httpx.Limits(max_connections=PEOPLE)
    ) as client:
        answers = await asyncio.gather(
            *(
                _analyze(client, running.stack.apis[person % 2], running.walks[number])
                for person, number in enumerate(chosen)
            )
        )
    assert set(answers) == {200}
    # Wait until the queue has been empty for 2 s. It can be empty briefly before the work is done,
    # because the strong model's review of a text is queued only after the light model has written
    # that text.
    still = 0
    while still < 20:
        still = 0 if running.texts("queued") else still + 1
        await asyncio.sleep(0.1)
    stats = running.stats()
    print("calls to models:", stats["by_model"])
    return stats["calls"], sum(running.passes[number] for number in chosen)


async def _analyze(client: httpx.AsyncClient, api: str, walk: str) -> int:
    """Request an analysis, and retry after a 503 as an app would."""
    asked = {"analysis_id": str(uuid.uuid4()), "route": walk, "at": AT}
    who = headers()
    while True:
        try:
            answer = await client.post(f"{api}/rpc/analyze_route", json=asked, headers=who)
        except httpx.TransportError:  # The server closed a keep-alive connection.
            continue
        if answer.status_code != 503:
            return answer.status_code
        await asyncio.sleep(float(answer.headers.get("retry-after", 1)))


def _costs(running: Platform, passes: int, spent: float) -> list[Result]:
    """Estimate what the analyses would cost if each optimisation were turned off.

    The estimate is based on a sample of calls to the stand-in for the model provider.
    """
    model = provider(
        Settings(ai_provider="stand-in", ai_url=running.provider, ai_key="benchmark")  # type: ignore[arg-type]
    )
    assert model is not None
    assert model.strong_model is not None
    rows = running.db.execute(
        "select figures from core.segment_texts where not is_review order by cell limit %s",
        [25 * _SAMPLE],
    ).fetchall()
    segments = [
        {"segment": 1 + number % 25, "cell": "", "hours": "at night", "crimes": figures}
        for number, (figures,) in enumerate(rows)
    ]

    def cost_of(groups: list[list[dict[str, Any]]]) -> float:
        costs = []
        for group in groups:
            claim = {"model": model.strong_model, "language": "en", "segments": group}
            ask: Ask = instructions.ask(claim)
            usage = model.write(ask, within_s=30).usage
            costs.append(
                float(
                    calc_price(
                        Tokens(input_tokens=usage.input_tokens, output_tokens=usage.output_tokens),
                        model_ref=model.strong_model or "",
                        provider_id="google",
                        genai_request_timestamp=datetime.now(UTC),
                    ).total_price
                )
            )
        return statistics.mean(costs)

    alone = cost_of([[segment] for segment in segments[:_SAMPLE]])
    together = cost_of([segments[at : at + 25] for at in range(0, len(segments) - 24, 25)]) / 25
    nothing = passes * alone
    against = "the strong model, a call for each person and cell"
    return [
        Result(f"cost: {against}", nothing, "USD"),
        *(
            Result(f"cost: {words}", cost, "USD", against, cost / nothing, goal)
            for words, cost, goal in (
                ("with the cache", running.cells * alone, None),
                ("and 25 cells a call", running.cells * together, None),
                ("and the light model first, as it is", spent, "<= 0.10"),
                ("the same overnight, by batch", spent / 2, None),
            )
        ),
    ]


async def _cached(running: Platform) -> Result:
    """Compare the latency of a cached analysis with that of `route_safety` for the same walk."""
    times: dict[str, list[float]] = {"analyze_route": [], "route_safety": []}
    async with httpx.AsyncClient(base_url=running.api, timeout=60) as client:
        for number in range(_PAIRS):
            walk = running.walks[number % len(running.walks)]
            for name in random.Random(number).sample(sorted(times), 2):
                asked = {"route": walk, "at": AT}
                if name == "analyze_route":
                    asked["analysis_id"] = str(uuid.uuid4())
                who = headers()
                began = time.perf_counter()
                answer = await client.post(f"/rpc/{name}", json=asked, headers=who)
                times[name].append(time.perf_counter() - began)
                assert answer.status_code == 200, json.dumps(answer.json())
    ours, peer = (
        statistics.median(times[name]) * 1e3 for name in ("analyze_route", "route_safety")
    )
    return Result(
        "an analysis whose texts are there, p50",
        ours,
        "ms",
        f"route_safety of the same walk: {peer:.0f} ms",
        ours / peer,
        "<= 1.5",
        _PAIRS,
    )
