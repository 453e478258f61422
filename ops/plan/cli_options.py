"""Options shared by the commands of `saferoute plan`."""

from typing import Annotated

from typer import Option

from ops.plan.shown import Format
from ops.shared.errors import OperatorError

Tier = Annotated[
    str, Option(help="Monthly active users: 1k, 10k, 100k, 1M or 10M (core.plan_tiers).")
]
OfScenario = Annotated[
    str,
    Option(
        "--scenario",
        help="ordinary-day, friday-night, new-years-eve, storm, mass-sos or in-the-news "
        "(core.plan_scenarios).",
    ),
]
Provider = Annotated[
    str, Option(help="The hosting provider: aws, gcp or hetzner (core.plan_prices).")
]
OfShape = Annotated[
    str | None,
    Option(
        "--shape",
        help="How it is deployed: one-server, managed or cluster (core.plan_shapes). By default, "
        "one-server below 50,000 users and cluster from there on.",
    ),
]
Settings = Annotated[
    list[str] | None,
    Option(
        "--set",
        metavar="NAME=VALUE",
        help="Override an input with a value (positions_a_minute=6) or a range "
        "(walk_minutes=10..20). Repeatable. `saferoute plan inputs` lists the inputs.",
    ),
]
AsJson = Annotated[bool, Option("--json", help="Print JSON.")]
AsCsv = Annotated[bool, Option("--csv", help="Print CSV.")]
Seed = Annotated[int, Option(help="The seed of the random samples.")]


def chosen(as_json: bool, as_csv: bool) -> Format:
    """Return the output format that the options select."""
    if as_json and as_csv:
        raise OperatorError("give either --json or --csv, not both")
    return Format.json if as_json else Format.csv if as_csv else Format.table
