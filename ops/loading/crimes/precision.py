"""`saferoute crime-precision`: set how precisely crimes are shown (`core.crime_precision`)."""

import sys
from enum import StrEnum
from typing import Annotated

import psycopg
import typer

from ops.database import risk
from ops.shared import console, maintenance, standbys
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

app = typer.Typer(
    help="How exactly crimes are shown to apps, on maps and to analysts.", no_args_is_help=True
)
Source = Annotated[str, typer.Option(help="A source or a publisher; all if not given.")]
Category = Annotated[str, typer.Option(help="Such as 'sexual offence'; all if not given.")]

_LIST = """
select source, category, level, level <> 'hidden' or is_in_risk as in_risk
from core.crime_precision order by source, category
"""
_ONE_RULE = "from core.crime_precision where source = %s and category = lower(%s)"
_SET = """
insert into core.crime_precision (source, category, level, is_in_risk) values (%s, %s, %s, %s)
on conflict (source, category) do update
set level = excluded.level, is_in_risk = excluded.is_in_risk
"""
_IS_LOADED = """
select from core.crime_coverage where %(source)s in ('*', source)
    or starts_with(source, %(source)s || '/')
"""
_HIDDEN_SOURCES = """
select source from core.street_coverage except select source from core.risk_coverage order by 1
"""


class Level(StrEnum):
    """The precision levels, as listed in `core.precision_levels`."""

    EXACT = "exact"
    STREET = "street"
    AREA = "area"
    HIDDEN = "hidden"


_EFFECTS = {
    Level.EXACT: "These crimes will add to the risk at their published places and hours.",
    Level.STREET: "The risk will spread these crimes over squares of 100 m, and over all hours.",
    Level.AREA: "The risk will spread these crimes over squares of 1 km, and over all hours. "
    "Routes cannot avoid their streets within such a square.",
    Level.HIDDEN: "These crimes will add nothing to the risk, so routes will not avoid them. If "
    "all crimes of a source are hidden, the risk of its streets becomes unknown.",
}
_EFFECT_IN_RISK = (
    "These crimes will not be listed, but will add to the risk. Anybody who compares the risk "
    "before and after an import can work out their day and their square of 100 m."
)


@app.command("list")
def list_rules(as_json: console.AsJson = False) -> None:
    """List the precision rules. Without a rule, only crimes with a public name are exact."""
    with maintenance.connect() as connection:
        console.show(maintenance.rows(connection, _LIST, []), as_json)
    if not as_json:
        typer.echo("Each rule for sexual offence also holds for human trafficking.")
        typer.echo(
            "Crimes whose names are unknown or speak of private life are at least `street`, "
            "unless a rule names their category."
        )


@app.command("set")
def set_rule(
    level: Annotated[
        Level,
        typer.Argument(
            help="exact: as published. street: 100 m and the day. area: 1 km and the month. "
            "hidden: only in analysts' groups of ten or more."
        ),
    ],
    source: Source = "*",
    category: Category = "*",
    in_risk: Annotated[
        bool,
        typer.Option(
            "--in-risk",
            help="Let hidden crimes add to the risk as at `street`, which can give that much away.",
        ),
    ] = False,
    yes: Annotated[
        bool, typer.Option("--yes", help="Do not ask. A script needs it only with --in-risk.")
    ] = False,
) -> None:
    """Set how exactly the crimes of a source or a category are shown, and rebuild the risk.

    If several rules match a crime, a rule that names both a source and a category takes precedence.
    Without such a rule, the least precise of the matching rules applies. A rule for
    'sexual offence' also matches 'human trafficking'. Crimes whose names are unknown or speak of
    private life become exact only by a rule that names their category.
    """
    category = category.strip().lower()
    if not source.strip():
        raise OperatorError("--source is empty; leave it out to mean all sources")
    if in_risk and level is not Level.HIDDEN:
        raise OperatorError("--in-risk is only for `hidden`: other crimes always add to the risk")
    with maintenance.connect() as connection:
        _check_category(connection, category)
        typer.echo(_EFFECT_IN_RISK if in_risk else _EFFECTS[level])
        # A script is otherwise not asked, because a refusal would leave its crimes exposed.
        if in_risk or (level in (Level.AREA, Level.HIDDEN) and sys.stdin and sys.stdin.isatty()):
            console.confirm("Set the rule?", yes)
        with bar("Applying the rule"):
            connection.execute(_SET, [source, category, level.value, in_risk])
        if not connection.execute(_IS_LOADED, {"source": source}).rowcount:
            typer.echo(
                f"No crimes of {source} are loaded. The rule applies once they are; "
                "`saferoute cities sources` lists the names."
            )
        _finish(connection)


@app.command()
def unset(source: Source = "*", category: Category = "*", yes: console.Yes = False) -> None:
    """Remove a rule.

    A built-in rule comes back with the next upgrade. To turn it off, set it to `exact` instead.
    """
    key = [source, category.strip()]
    rule = f"for source {source} and category {category}"
    with maintenance.connect() as connection:
        found = connection.execute(f"select level {_ONE_RULE}", key).fetchone()
        if found is None:
            raise OperatorError(
                f"There is no rule {rule}. `saferoute crime-precision list` shows the rules."
            )
        console.confirm(
            f"Remove the rule `{found[0]}` {rule}? Its crimes may then be shown more exactly, "
            "also by the risk.",
            yes,
        )
        connection.execute(f"delete {_ONE_RULE}", key)
        _finish(connection)


def _finish(connection: psycopg.Connection) -> None:
    """Rebuild the risk after a change of the rules, show them, and wait for the standbys."""
    risk.refresh(connection)
    console.show(maintenance.rows(connection, _LIST, []), as_json=False)
    for (source,) in connection.execute(_HIDDEN_SOURCES):
        typer.echo(f"All crimes of {console.printable(source)} are hidden, so it covers no street.")
    standbys.await_crimes(connection)


def _check_category(connection: psycopg.Connection, category: str) -> None:
    query = "select category from core.crime_categories order by severity desc, category"
    known = [name for (name,) in connection.execute(query)]
    if category not in ("*", *known):
        raise OperatorError(f"there is no category {category!r}: choose one of {', '.join(known)}")
