"""Measure what a city's real street lamps change in its safest night walks."""

import os
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

import shapely

from bench.harness.cities import SHARED
from bench.harness.postgres import BenchServer
from bench.report import Result
from bench.risk import later_violence
from bench.risk.answers import NIGHT, Walks, ask, walks_of
from bench.risk.cities import City
from bench.risk.yardstick import Yardstick

LONG_ALLEY_M = 50
SAME_WAY_M = 10


def run(
    server: BenchServer, city: City, unlit: Sequence[Walks], yardstick: Yardstick, is_trial: bool
) -> list[Result]:
    """Import the lamps, walk the trips again, and compare the walks with those before, `unlit`."""
    _load(server, city)
    with server.connect() as connection:
        lit = walks_of(ask(connection, city, NIGHT), city)
    title = f"{city.title} with lamps"

    def compared(
        what: str, unit: str, figure: Callable[[shapely.LineString], float], goal: str | None = None
    ) -> Result:
        before, after = (sum(figure(walk.safest) for walk in walks) for walks in (unlit, lit))
        count = 1 if unit == "walks" else len(lit)
        against = f"without lamps: {before / count:,.1f}"
        ratio = after / before if before else None
        return Result(f"{what} in {title}", after / count, unit, against, ratio, goal, len(lit))

    def has_long_alley(line: shapely.LineString) -> bool:
        return yardstick.alley_m(line) > LONG_ALLEY_M

    changed = sum(
        shapely.hausdorff_distance(one.safest, other.safest) > SAME_WAY_M
        for one, other in zip(unlit, lit, strict=True)
    )
    return [
        later_violence.of_safest(city._replace(title=title, violence_goal=None), lit, is_trial),
        Result(f"changed safest walks in {title}", int(changed), "walks", rounds=len(lit)),
        compared("length of the safest walk", "m", lambda line: line.length),
        compared("isolated metres of the safest walk", "m", yardstick.isolated_m, "<= 1"),
        compared("safest walks with over 50 m of alley", "walks", has_long_alley, "<= 1"),
    ]


def _load(server: BenchServer, city: City) -> None:
    """Import the lamps with the operator's command, without options."""
    environment = os.environ | {
        "SAFEROUTE_ENV_FILE": os.devnull,
        "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{server.port}",
        "SAFEROUTE_DATABASE": "saferoute",
        "SAFEROUTE_OWNER_PASSWORD": server.password,
    }
    program, file = Path(sys.executable).with_name("saferoute"), SHARED / "data/layers" / city.lamps
    command = [program, "import", "layer", file, "--kind", "lamps"]
    subprocess.run(command, env=environment, check=True)
