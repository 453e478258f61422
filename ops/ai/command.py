"""`saferoute ai`: show model costs, set budgets, and check the provider's invoice."""

import json
import re
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Annotated

import typer

from ops.ai import invoices as ai_invoices
from ops.ai import reconciling as ai_reconciling
from ops.loading.files.decoding import Encoding
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="See and limit what models cost. Also check the provider's invoice.", no_args_is_help=True
)
_EXIT_UNEXPLAINED = 1
_BUDGETS = """
select
    b.feature, b.period,
    to_char(%(day)s::date, case b.period when 'day' then 'YYYY-MM-DD' else 'YYYY-MM' end) as of,
    b.amount::float8 as budget,
    round(coalesce(sum(s.spent), 0), 4)::float8 as spent,
    round(coalesce(sum(s.reserved), 0), 4)::float8 as reserved,
    round(b.amount - coalesce(sum(s.spent + s.reserved), 0), 4)::float8 as left
from ops.ai_budgets as b
left join ops.ai_spend as s
    on b.feature in ('*', s.feature)
    and date_trunc(b.period, s.day::timestamp) = date_trunc(b.period, %(day)s::timestamp)
where b.period = any(%(periods)s)
group by b.feature, b.period, b.amount
order by b.feature, b.period
"""
_CALLS = """
select
    s.feature, s.provider, s.model, s.tier,
    sum(s.calls)::integer as calls, sum(s.unknown_ends)::integer as unknown_ends,
    round(sum(s.spent), 4)::float8 as spent, round(sum(s.reserved), 4)::float8 as reserved,
    sum(s.input_tokens)::bigint as input_tokens, sum(s.output_tokens)::bigint as output_tokens
from ops.ai_spend as s
where date_trunc(%(period)s, s.day::timestamp) = date_trunc(%(period)s, %(day)s::timestamp)
group by s.feature, s.provider, s.model, s.tier
order by sum(s.spent + s.reserved) desc, s.model, s.tier
"""
_REVIEWS = """
select
    r.model, r.is_review as is_strong, r.texts, r.reviewed_share::float8, r.agreed_share::float8,
    r.dropped_share::float8, round(coalesce(sum(s.spent), 0), 4)::float8 as spent
from ops.ai_reviews as r
left join ops.ai_spend as s
    on s.provider = r.provider and s.model = r.model
    and date_trunc(%(period)s, s.day::timestamp) = date_trunc(%(period)s, %(day)s::timestamp)
group by r.model, r.is_review, r.texts, r.reviewed_share, r.agreed_share, r.dropped_share
order by r.is_review, r.model
"""


@app.command()
def cost(
    of: Annotated[
        str | None,
        typer.Argument(metavar="PERIOD", help="A day (2026-11-30) or a month (2026-11)."),
    ] = None,
    day: Annotated[bool, typer.Option("--day", help="Show one day, by default today.")] = False,
    month: Annotated[
        bool, typer.Option("--month", help="Show one month, by default this one.")
    ] = False,
    as_json: console.AsJson = False,
) -> None:
    """Show what models have cost and how much of each budget is left, in US dollars.

    `reserved` is the highest possible cost of model calls that are running or whose outcome is
    unknown. It counts against the budget. Days and months are in UTC.
    """
    if day and month:
        raise OperatorError("give either --day or --month, not both")
    begins, period = _period(of, "day" if day else "month" if month else None)
    periods = [period] if of or day or month else ["day", "month"]
    values = {"day": begins, "period": period, "periods": periods}
    with maintenance.connect() as connection:
        found = {
            "budgets": maintenance.rows(connection, _BUDGETS, values),
            "calls": maintenance.rows(connection, _CALLS, values),
            "reviews": maintenance.rows(connection, _REVIEWS, values),
        }
    if as_json:
        typer.echo(json.dumps(found, default=str, indent=2))
        return
    titles = {
        "budgets": "Budgets, in US dollars",
        "calls": f"Calls of {begins:%Y-%m-%d}" if period == "day" else f"Calls of {begins:%Y-%m}",
        "reviews": "What the strong model adds",
    }
    for part, rows in found.items():
        if rows:
            console.show(rows, as_json=False, title=titles[part])
        elif part != "reviews":
            typer.echo(f"{titles[part]}: none.")


@app.command()
def budget(
    feature: Annotated[
        str, typer.Argument(help="A feature, such as analysis, or * for all together.")
    ] = "*",
    day: Annotated[
        str | None, typer.Option(metavar="DOLLARS", help="The daily budget; none removes it.")
    ] = None,
    month: Annotated[
        str | None, typer.Option(metavar="DOLLARS", help="The monthly budget; none removes it.")
    ] = None,
    as_json: console.AsJson = False,
) -> None:
    """Show or change the budgets for models.

    A new budget applies at once, and includes what was already spent in its period. No model is
    called unless the overall budget (`*`) is set.
    """
    if not re.fullmatch(r"\*|[a-z_]+", feature):
        raise OperatorError(
            f"{feature} is not a feature with a budget: write analysis, or '*' in quotes for all"
        )
    wanted = {"day": _dollars(day), "month": _dollars(month)}
    with maintenance.connect() as connection:
        with connection.transaction():
            for period, text in (("day", day), ("month", month)):
                if text is None:
                    continue
                connection.execute(
                    "delete from ops.ai_budgets where (feature, period) = (%s, %s)",
                    [feature, period],
                )
                if wanted[period] is not None:
                    connection.execute(
                        "insert into ops.ai_budgets (feature, period, amount) values (%s, %s, %s)",
                        [feature, period, wanted[period]],
                    )
        values = {"day": datetime.now(UTC).date(), "periods": ["day", "month"]}
        rows = maintenance.rows(connection, _BUDGETS, values)
    console.show(rows, as_json)
    if not any(row["feature"] == "*" for row in rows):
        typer.echo(
            "Models are off until you set a total budget: `saferoute ai budget --day USD`.",
            err=True,
        )


@app.command()
def reconcile(
    file: Annotated[
        Path,
        typer.Argument(
            metavar="FILE",
            help="The Cost table of Google Cloud Billing, or costs or usage of OpenAI: CSV or "
            "workbook.",
        ),
    ],
    month: Annotated[
        str | None, typer.Option(metavar="YYYY-MM", help="The month that the invoice covers.")
    ] = None,
    rate: Annotated[
        str | None,
        typer.Option(metavar="NUMBER", help="The price of a US dollar in the invoice's currency."),
    ] = None,
    project: Annotated[
        str | None, typer.Option(help="Only this project, if the account has several.")
    ] = None,
    encoding: Encoding = None,
    as_json: console.AsJson = False,
) -> None:
    """Compare the provider's invoice with the model calls that we recorded. This changes nothing.

    The exit code is 1 if the difference is larger than three causes can explain: model calls with
    an unknown outcome, batch jobs near a month's end that may be billed in either month, and 1 %
    for rounding.
    """
    begins = None if month is None else _period(month, "month")[0]
    invoice = ai_invoices.read(
        file, begins, None if rate is None else _rate(rate), project, encoding
    )
    span = f"{invoice.begins} until {invoice.ends}"
    with maintenance.connect() as connection:
        compared = ai_reconciling.compare(connection, invoice)
    if compared is None:
        raise OperatorError(
            f"{file.name} covers {span}, but no calls to {invoice.provider} are recorded for that "
            "time: check the file and --month"
        )
    console.show(compared.rows, as_json, title=f"{span}, in {invoice.unit}")
    if compared.unexplained:
        typer.echo(
            f"{compared.unexplained} {invoice.unit} of the invoice are not explained by the "
            "recorded model calls: see docs/how-to/look-after-spending.md",
            err=True,
        )
        raise typer.Exit(_EXIT_UNEXPLAINED)


def _period(text: str | None, period: str | None) -> tuple[date, str]:
    """Parse a day (2026-11-30) or a month (2026-11), and return its date with "day" or "month".

    If `text` is None, use today. If `period` is given, `text` must be that kind of period.
    """
    if text is None:
        return datetime.now(UTC).date(), period or "month"
    for form, kind in (("%Y-%m-%d", "day"), ("%Y-%m", "month")):
        try:
            found = datetime.strptime(text, form).replace(tzinfo=UTC).date()
        except ValueError:
            continue
        if period in (None, kind):
            return found, kind
    raise OperatorError(
        f"{text} is not a {period or 'day or month'}: write "
        + {"day": "2026-11-30", "month": "2026-11"}.get(period or "", "2026-11-30 or 2026-11")
    )


def _dollars(text: str | None) -> Decimal | None:
    """Parse the `--day` or `--month` amount of the `budget` command, in US dollars.

    Return None if the option was omitted or is the word "none".
    """
    if text is None or text.lower() == "none":
        return None
    amount = _number(text.removeprefix("$"))
    if amount is None:
        raise OperatorError(f"{text} is not an amount: write US dollars, such as 2.50, or none")
    return amount


def _rate(text: str) -> Decimal:
    if not (rate := _number(text)):
        raise OperatorError(
            f"--rate {text} is not a rate: give the price of one US dollar in the invoice's "
            "currency, such as 0.92"
        )
    return rate


def _number(text: str) -> Decimal | None:
    """Parse a non-negative decimal number, or return None."""
    return Decimal(text) if re.fullmatch(r"\d{1,9}(\.\d+)?", text) else None
