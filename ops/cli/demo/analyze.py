"""`saferoute demo analyze`: show the risk analysis of a walk, stretch by stretch."""

import asyncio
import json
import time
from datetime import UTC, datetime
from typing import Any
from uuid import uuid4

import psycopg
from rich.console import Console
from rich.markup import escape
from rich.table import Table
from rich.text import Text

from common.settings import settings
from ops.cli.demo.mail import Mail
from ops.cli.demo.people import Person, run
from ops.deployment.local.profile import find_profile
from ops.loading import first_route
from ops.shared.console import print_table
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

_TIMEOUT_S = 90
_COSTS = """
select count(*), coalesce(sum(cost), 0), count(*) filter (where state = 'reserved')
from core.ai_calls
where feature = 'analysis' and asked_at >= %s
"""
_console = Console(highlight=False, soft_wrap=True)


def analyze() -> None:
    """Analyse a walk in the newest city. Show each stretch's text, its AI model, and the cost."""
    profile, values = find_profile(), settings()
    mail = Mail.of(values)
    city = first_route.newest_city(values.owner_conninfo)
    if city is None:
        raise OperatorError("no city is loaded: load the demo city with `saferoute demo`")
    _, answer = first_route.ask(profile.url, values.owner_conninfo, city)
    began = datetime.now(UTC)
    run(_analyze(Person("Robin", profile.url, mail), city.name, answer["features"][0]))
    _print_costs(values.owner_conninfo, began)


async def _analyze(robin: Person, city: str, walk: dict[str, Any]) -> None:
    async with robin:
        await robin.sign_in()
        analysis = await robin.call(
            "analyze_route", analysis_id=str(uuid4()), route=json.dumps(walk["geometry"])
        )
        score = analysis["safety"]["score"]
        _console.print(
            f"[bold]{escape(city)}[/]: a walk of {walk['properties']['length_m']:,.0f} m, "
            f"{analysis['hours']}. Its score is "
            f"{'unknown' if score is None else f'{score} of 100'}."
        )
        analysis = await _finished_analysis(robin, analysis)
    _show(analysis)


async def _finished_analysis(robin: Person, analysis: dict[str, Any]) -> dict[str, Any]:
    """Poll the analysis until the AI models have written their texts or the timeout expires."""
    deadline = time.monotonic() + _TIMEOUT_S
    wanted = sum(bool(stretch["figures"]) for stretch in analysis["stretches"])
    done = 0
    with bar("Waiting for the language models", wanted) as move:
        while True:
            written = sum(stretch["written_by"] is not None for stretch in analysis["stretches"])
            move(written - done)
            done = written
            if analysis["state"] != "writing" or time.monotonic() > deadline:
                return analysis
            await asyncio.sleep(0.3)
            analysis = await robin.call("route_analysis", analysis_id=analysis["analysis_id"])


def _show(analysis: dict[str, Any]) -> None:
    table = Table("metres", "risk", "what is known, and who wrote it", box=None, header_style="dim")
    table.columns[0].justify = table.columns[1].justify = "right"
    for stretch in analysis["stretches"]:
        writer = stretch["written_by"]
        by = writer["model"] if writer else "from the figures"
        table.add_row(
            f"{stretch['from_m']:.0f} to {stretch['to_m']:.0f}",
            f"{stretch['risk']:.2f}" if stretch["covered_share"] else "?",
            Text.assemble(stretch["text"], " ", (by, "dim")),
        )
    print_table(table, is_prose=True)
    if analysis["notice"]:
        _console.print(f"[yellow]{escape(analysis['notice'])}[/]")


def _print_costs(conninfo: str, began: datetime) -> None:
    with psycopg.connect(conninfo) as connection:
        row = connection.execute(_COSTS, [began]).fetchone()
    assert row is not None
    calls, cost, open_calls = row
    if not calls:
        _console.print("No model was asked, because the stored descriptions are still up to date.")
        return
    rest = (
        f"; {open_calls} still running, counted at the highest possible cost" if open_calls else ""
    )
    _console.print(f"Calls to models: {calls}, {cost:.4f} US dollars at list prices{rest}.")
