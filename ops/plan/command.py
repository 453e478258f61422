"""`saferoute plan`: forecast load, machines and costs, with their uncertainty."""

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

from typer import Argument, Option, Typer

from ops.plan import (
    analyses,
    charts,
    cpu_speed,
    current_model,
    deployment,
    formulas,
    limits,
    measuring,
)
from ops.plan.cli_options import (
    AsCsv,
    AsJson,
    OfScenario,
    OfShape,
    Provider,
    Seed,
    Settings,
    Tier,
    chosen,
)
from ops.plan.forecast_options import ForecastOptions
from ops.plan.model import SEED, Model
from ops.plan.shown import Format, number, show, warnings
from ops.shared.errors import OperatorError

app = Typer(
    help="Forecast the load, machines and costs of a number of users.\n\n"
    "Every figure follows from rows that you can change: inputs with a range (core.plan_inputs), "
    "prices (core.plan_prices) and formulas. The inputs are sampled at random, and p10, p50 "
    "and p90 are percentiles of the results.",
    no_args_is_help=True,
)


@app.command()
def traffic(
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
    seed: Seed = SEED,
) -> None:
    """Forecast the load of the busiest hour, and the CPU, memory and disk that it needs."""
    known, changed = current_model.for_forecast(given)
    options = ForecastOptions(tier, scenario, provider, changed, seed, shape)
    title = f"{tier} users, {scenario}: {options.scenario_of(known).meaning}"
    _show(known, options, title, chosen(as_json, as_csv), of_money=False)


@app.command()
def cost(
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
    seed: Seed = SEED,
) -> None:
    """Forecast the monthly cost of machines that can carry the scenario's busiest hour."""
    known, changed = current_model.for_forecast(given)
    options = ForecastOptions(tier, scenario, provider, changed, seed, shape)
    title = (
        f"{tier} users on {provider}, ready for {options.scenario_of(known).scenario}, US dollars"
    )
    _show(known, options, title, chosen(as_json, as_csv), of_money=True)


@app.command(name="deployment")
def show_deployment(
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    shape: OfShape = None,
    given: Settings = None,
) -> None:
    """Print a cluster's inventory, or one machine's SAFEROUTE_PROCESSES, for the forecast load."""
    known, changed = current_model.for_forecast(given)
    options = ForecastOptions(tier, scenario, known.providers[0], changed, shape=shape)
    print(deployment.written(known, options))


@app.command()
def compare(
    quantity: Annotated[str, Argument(help="A quantity: total_cost, calls, api_cores ...")] = (
        "total_cost"
    ),
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
    seed: Seed = SEED,
) -> None:
    """Show the median of one quantity for every tier and scenario."""
    known, changed = current_model.for_forecast(given)
    _check_quantity(known, quantity)
    rows = [
        {
            "scenario": scenario,
            **{
                tier: ForecastOptions(tier, scenario, provider, changed, seed, shape)
                .forecast(known)
                .share(quantity, 50)
                for tier in known.tiers
            },
        }
        for scenario in known.scenarios
    ]
    unit = known.quantities[quantity].unit
    shapes = ", ".join(
        f"{tier} {ForecastOptions(tier, '', provider, changed, shape=shape).shape_of(known).shape}"
        for tier in known.tiers
    )
    notes = [f"Shapes: {shapes}.", *_warnings(known, provider)]
    show(rows, f"{quantity}, {unit}", chosen(as_json, as_csv), notes)


@app.command()
def sensitivity(
    quantity: Annotated[str, Argument(help="A quantity: total_cost, calls, api_cores ...")] = (
        "total_cost"
    ),
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
    seed: Seed = SEED,
) -> None:
    """Show which inputs cause most of a quantity's uncertainty. Measure those first."""
    known, changed = current_model.for_forecast(given)
    _check_quantity(known, quantity)
    options = ForecastOptions(tier, scenario, provider, changed, seed, shape)
    found = analyses.sensitivity(known, options, quantity)
    form = chosen(as_json, as_csv)
    if form is Format.table:
        found = found[:10]
    first = ", ".join(str(row["input"]) for row in found[:3])
    notes = [f"The three that matter most: {first}.", *_closing_notes(known, options)]
    show(found, f"What {quantity} depends on", form, notes)


@app.command(name="limits")
def show_limits(
    scenario: Annotated[
        str | None,
        Option(help="A row of core.plan_scenarios. By default, the worst one for each limit."),
    ] = None,
    shape: Annotated[str, Option(help="one-server, managed or cluster.")] = "cluster",
    given: Settings = None,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
) -> None:
    """Show the numbers of users at which a shape reaches its limits, and what to do then."""
    known, changed = current_model.for_forecast(given)
    scenarios = [scenario] if scenario else list(known.scenarios)
    tier, provider = next(iter(known.tiers)), known.providers[0]
    options = ForecastOptions(tier, scenarios[0], provider, changed, shape=shape)
    rows = [each.row() for each in limits.reached(known, options, scenarios)]
    form, advice = chosen(as_json, as_csv), []
    if form is Format.table:  # Print the advice below the table, so that the table stays narrow.
        advice = [f"{row['quantity']}: {row.pop('meaning')} {row.pop('remedy')}" for row in rows]
    if not rows:
        raise OperatorError(
            "the forecast never reaches a capacity limit with these inputs: check --set, and the "
            "table core.plan_limits"
        )
    notes = [
        *advice,
        "These are extrapolations. The range covers only the uncertainty of the inputs. Stretch "
        "is the size at the limit divided by the largest size that a benchmark has measured.",
        *_warnings(known, provider),
    ]
    title = f"What breaks first as users grow, shape {shape} (core.plan_limits)"
    show(rows, title, form, notes)


@app.command()
def explain(
    quantity: Annotated[str, Argument(help="A quantity: api_processes, total_cost ...")],
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
) -> None:
    """Trace a quantity through its formulas to the inputs and prices, with their sources."""
    known, changed = current_model.for_forecast(given)
    _check_quantity(known, quantity)
    options = ForecastOptions(tier, scenario, provider, changed, shape=shape)
    known = known.in_shape(options.shape_of(known))
    found = options.forecast(known)
    prices = known.prices_of(provider)
    explained: set[str] = set()

    def trace(name: str, depth: int) -> None:
        indent = "  " * depth
        value = number(found.share(name, 50))
        if name in known.quantities:
            each = known.quantities[name]
            print(f"{indent}{name} = {value} {each.unit}. {each.meaning}")
            if name in explained:
                return
            explained.add(name)
            print(f"{indent}  = {each.formula}")
            for needed in sorted(formulas.names(each.formula)):
                trace(needed, depth + 1)
        elif name in prices:
            price = prices[name]
            print(
                f"{indent}{name} = {value} {price.unit}: {price.detail} ({price.source}, "
                f"{price.as_of})"
            )
        elif name.removesuffix("_usually") in known.inputs:
            entry = known.inputs[name.removesuffix("_usually")]
            print(
                f"{indent}{name} = {value} {entry.unit} ({number(entry.low)} to "
                f"{number(entry.high)}). {entry.meaning} Source: {entry.source}, {entry.as_of}"
            )
        else:
            source = "core.plan_tiers" if name == "users" else "core.plan_hours, the busiest hour"
            print(f"{indent}{name} = {value} ({source})")

    trace(quantity, 0)
    for note in _closing_notes(known, options):
        print(note)


@app.command()
def inputs(as_json: AsJson = False, as_csv: AsCsv = False) -> None:
    """List the inputs that --set can change, with their ranges, meanings and sources."""
    rows = [
        {
            "input": each.name,
            "low": each.low,
            "likely": each.likely,
            "high": each.high,
            "unit": each.unit,
            "meaning": each.meaning,
            "source": each.source,
            "as_of": each.as_of,
        }
        for each in current_model.load().inputs.values()
    ]
    show(rows, "Inputs (core.plan_inputs)", chosen(as_json, as_csv))


@app.command()
def optimise(
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
    within: Annotated[
        float, Option(min=1, help="The highest acceptable p99 of a route search, in ms.")
    ] = 500,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
) -> None:
    """Find the cheapest machines that are fast enough, and list other ways to save money."""
    known, changed = current_model.for_forecast(given)
    options = ForecastOptions(tier, scenario, provider, changed, shape=shape)
    best = analyses.cheapest(known, options, within)
    rows = sorted(analyses.savings(known, options), key=lambda row: -float(str(row["saves"])))
    total = options.forecast(known).share("total_cost", 50)
    title = (
        f"{tier} users on {provider}, shape {options.shape_of(known).shape}: {number(total)} USD a "
        "month. One change at a time:"
    )
    first = (
        f"The cheapest machines that answer 99 of 100 searches within {number(within)} ms: "
        f"{best['cores']:.0f} cores of {best['provider']} that are up to {best['utilisation']:.0%} "
        f"busy, for {number(float(str(best['USD_a_month'])))} USD a month."
    )
    show(rows, title, chosen(as_json, as_csv), [first, *_closing_notes(known, options)])


@app.command(name="charts")
def draw(
    folder: Annotated[Path, Argument(help="The folder for the PNG files and index.html.")],
    scenario: OfScenario = "ordinary-day",
    provider: Provider = "aws",
    shape: OfShape = None,
    given: Settings = None,
) -> None:
    """Write a page with each tier's costs and machines, and charts of the load and the costs."""
    known, changed = current_model.for_forecast(given)
    options = ForecastOptions("100k", scenario, provider, changed, shape=shape)
    page = charts.draw(known, options, folder, _warnings(known, provider))
    print(f"wrote {page}")


app.command()(measuring.calibrate)
app.command()(measuring.validate)


def _show(
    known: Model, options: ForecastOptions, title: str, form: Format, *, of_money: bool
) -> None:
    found = options.forecast(known)
    rows = [
        {
            "component": each.component,
            "quantity": name,
            "p10": found.share(name, 10),
            "p50": found.share(name, 50),
            "p90": found.share(name, 90),
            "unit": each.unit,
            "meaning": each.meaning,
        }
        for name, each in sorted(known.quantities.items(), key=lambda item: item[1].place)
        if (each.component == "money") is of_money and each.component != deployment.COMPONENT
    ]
    shape = options.shape_of(known)
    notes = [f"Shape {shape.shape}: {shape.meaning}"]
    if of_money:
        low, median, high = (number(found.share("total_cost", share)) for share in (10, 50, 90))
        if form is Format.table:
            title += f": {median} a month ({low} to {high})"
        notes += _price_notes(known, options)
    else:
        notes.append("`saferoute plan deployment` spreads these processes over machines.")
    worst = limits.reached(known, options, [limits.busiest_scenario(known, options)])
    notes += [f"What breaks first: {each}" for each in worst[:1]]
    show(rows, title, form, [*notes, *_closing_notes(known, options)])


def _price_notes(known: Model, options: ForecastOptions) -> list[str]:
    """Return the notes that are printed below the cost table.

    They give the total cost of each deployment shape (such as one server or a cluster), and the SMS
    and language model prices that the forecast used.
    """
    totals = ", ".join(
        f"{name} {number(replace(options, shape=name).forecast(known).share('total_cost', 50))}"
        for name, shape in known.shapes.items()
        if known.offers(options.provider, shape)
    )
    prices = known.prices_of(options.provider)
    sms = prices["sms_cities"]
    return [
        f"The total by --shape (p50): {totals}.",
        f"Unless you set shares of countries, an SMS part costs {number(sms.price)}: {sms.detail}.",
        f"Models are priced as {prices['ai_light_input'].detail} (light) and "
        f"{prices['ai_strong_input'].detail} (strong).",
    ]


def _check_quantity(known: Model, quantity: str) -> None:
    if quantity not in known.quantities:
        raise OperatorError(
            f"there is no quantity {quantity}: choose one of {', '.join(sorted(known.quantities))}"
        )


def _closing_notes(known: Model, options: ForecastOptions) -> list[str]:
    """Return the warnings for a forecast of one tier, and say how to choose another tier."""
    return [
        *_warnings(known, options.provider),
        f"This is for {options.tier} monthly active users. --tier takes {', '.join(known.tiers)}.",
    ]


def _warnings(known: Model, provider: str) -> list[str]:
    return [cpu_speed.describe(known), *warnings(known, provider, datetime.now(UTC).date())]
