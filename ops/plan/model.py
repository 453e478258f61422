"""The Monte Carlo model: sample the inputs from their ranges, and evaluate all formulas."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import lru_cache
from graphlib import CycleError, TopologicalSorter

import numpy as np
import psycopg
from psycopg.rows import class_row, dict_row

from ops.plan import formulas
from ops.plan.formulas import Values
from ops.shared.errors import OperatorError

DRAWS = 10_000
SEED = 1
_PRICES = """
select provider, item, price::float8, unit, detail, source, as_of
from (
    select *, 1 as precedence from core.plan_city_prices()
    union all
    select provider, item, price, unit, detail, source, as_of, 2 from core.plan_prices
) as p
order by precedence, provider, item
"""
_LIMITS = """
select quantity, most, meaning, remedy, scale, measured, source
from core.plan_limits left join core.plan_evidence using (quantity) order by quantity
"""
_SHAPES = """
select s.shape, s.default_from_users, s.ignored_limits, s.meaning, coalesce(
    (
        select jsonb_object_agg(f.quantity, f.formula) from core.plan_shape_formulas as f
        where f.shape = s.shape
    ),
    '{}'
) as formulas
from core.plan_shapes as s order by s.shape desc
"""


@dataclass(frozen=True)
class Range:
    """An uncertain value, given as its lowest, most likely and highest estimate."""

    low: float
    likely: float
    high: float

    @property
    def only(self) -> Range:
        """This range's three numbers as a `Range`, without the fields that a subclass adds."""
        return Range(self.low, self.likely, self.high)

    def drawn(self, random: np.random.Generator, draws: int) -> Values:
        """Draw samples from the triangular distribution over this range."""
        if self.low == self.high:
            return np.full(draws, self.likely)
        return random.triangular(self.low, self.likely, self.high, draws)


@dataclass(frozen=True)
class Input(Range):
    """An assumption of the forecast, with its range: a row of `core.plan_inputs`."""

    name: str = ""
    unit: str = ""
    meaning: str = ""
    source: str = ""
    as_of: date = date.min
    is_measured: bool = False


@dataclass(frozen=True)
class Quantity:
    """A value that the forecast computes with a formula: a row of `core.plan_quantities`."""

    quantity: str
    place: int
    component: str
    unit: str
    formula: str
    meaning: str


@dataclass(frozen=True)
class Price:
    """A row of `core.plan_prices`."""

    provider: str
    item: str
    price: float
    unit: str
    detail: str
    source: str
    as_of: date


@dataclass(frozen=True)
class Limit:
    """A bottleneck: a row of `core.plan_limits`.

    `scale`, `measured` and `source` come from `core.plan_evidence`. They say how close a benchmark
    has come to the limit, and are None if there is no benchmark.
    """

    quantity: str
    most: float
    meaning: str
    remedy: str
    scale: str | None
    measured: float | None
    source: str | None


@dataclass(frozen=True)
class Shape:
    """A deployment shape, such as one server or a cluster: a row of `core.plan_shapes`.

    `formulas` maps a quantity to the formula that overrides its default formula in this shape.
    """

    shape: str
    default_from_users: float | None
    ignored_limits: list[str]
    meaning: str
    formulas: Mapping[str, str]


@dataclass(frozen=True)
class Scenario:
    """A situation to forecast, such as New Year's Eve: a row of `core.plan_scenarios`.

    `factors` maps the name of an input to the factor by which the scenario multiplies that input.
    """

    scenario: str
    busiest_hour: int
    meaning: str
    source: str
    factors: Mapping[str, Range] = field(default_factory=dict)


@dataclass(frozen=True)
class Calibration:
    """The machine and commit of the last calibration, from `core.plan_calibrations`."""

    machine: str
    commit_id: str


@dataclass(frozen=True)
class Model:
    """The inputs, formulas and prices from which forecasts are computed."""

    inputs: Mapping[str, Input]
    quantities: Mapping[str, Quantity]
    """The quantities, sorted so that each comes after those that it depends on."""
    prices: tuple[Price, ...]
    tiers: Mapping[str, float]
    """The number of users in each tier (a size that `--tier` selects), smallest first."""
    scenarios: Mapping[str, Scenario]
    shapes: Mapping[str, Shape]
    limits: tuple[Limit, ...]
    hours: Values
    """For each of the 168 hours of the week, the share of all walks that begin in that hour."""
    calibration: Calibration | None
    """The machine and commit of the last calibration, or None if there was none."""

    @property
    def providers(self) -> list[str]:
        """The hosting providers that have prices."""
        return sorted({each.provider for each in self.prices} - {"*"})

    def prices_of(self, provider: str) -> dict[str, Price]:
        """Return the prices that apply at a hosting provider, keyed by their names in
        the formulas.
        """
        if provider not in self.providers:
            raise OperatorError(
                f"there are no prices for {provider}: choose one of {_listed(self.providers)}"
            )
        return {each.item: each for each in self.prices if each.provider in (provider, "*")}

    def in_shape(self, shape: Shape) -> Model:
        """Return a copy of the model with the formulas and limits of this deployment shape."""
        quantities = (
            replace(each, formula=shape.formulas.get(name, each.formula))
            for name, each in self.quantities.items()
        )
        limits = (each for each in self.limits if each.quantity not in shape.ignored_limits)
        return replace(self, quantities=_in_order(quantities), limits=tuple(limits))

    def offers(self, provider: str, shape: Shape) -> bool:
        """Return whether the provider has a price for every item in the formulas that this
        deployment shape overrides.
        """
        needed = {name for each in shape.formulas.values() for name in formulas.names(each)}
        return needed & {each.item for each in self.prices} <= self.prices_of(provider).keys()

    def peak_share(self, scenario: Scenario) -> float:
        """Return the number of walks in the scenario's busiest hour, divided by the number of walks
        on an average day.
        """
        return float(7 * self.hours[scenario.busiest_hour] / self.hours.sum())


@dataclass(frozen=True)
class Forecast:
    """The forecast for a given number of users in a given scenario."""

    values: Mapping[str, Values]
    """The samples of every input, price and quantity."""

    def share(self, name: str, percent: float) -> float:
        """Return a percentile of an input, price or quantity."""
        return float(np.percentile(self.values[name], percent))


def read(conninfo: str) -> Model:
    """Load the model from the database."""
    with psycopg.connect(conninfo) as connection:
        hours = connection.execute("select share from core.plan_hours order by week_hour")
        shares = np.array([share for (share,) in hours], dtype=np.float64)
        with connection.cursor(row_factory=class_row(Input)) as cursor:
            inputs = cursor.execute(
                "select name, low, likely, high, unit, meaning, source, as_of, is_measured"
                " from core.plan_assumptions order by name"
            ).fetchall()
        with connection.cursor(row_factory=class_row(Quantity)) as cursor:
            quantities = cursor.execute(
                "select quantity, place, component, unit, formula, meaning"
                " from core.plan_quantities order by place"
            ).fetchall()
        with connection.cursor(row_factory=class_row(Price)) as cursor:
            prices = cursor.execute(_PRICES).fetchall()
        with connection.cursor(row_factory=class_row(Limit)) as cursor:
            limits = cursor.execute(_LIMITS).fetchall()
        with connection.cursor(row_factory=class_row(Shape)) as cursor:
            shapes = cursor.execute(_SHAPES).fetchall()
        with connection.cursor(row_factory=class_row(Calibration)) as cursor:
            calibration = cursor.execute(
                "select machine, commit_id from core.plan_calibrations"
                " order by calibrated_at desc limit 1"
            ).fetchone()
        with connection.cursor(row_factory=dict_row) as cursor:
            tiers = cursor.execute("select * from core.plan_tiers order by users").fetchall()
            scenarios = cursor.execute(
                "select scenario, busiest_hour, meaning, source from core.plan_scenarios"
            ).fetchall()
            factors = cursor.execute("select * from core.plan_factors").fetchall()
    if len(shares) != 168 or shares.sum() <= 0:
        raise OperatorError(
            "the table core.plan_hours must have all 168 hours of a week, and walks in at least "
            "one: correct its rows"
        )
    return Model(
        {each.name: each for each in inputs},
        _in_order(quantities),
        tuple(prices),
        {row["tier"]: row["users"] for row in tiers},
        {
            row["scenario"]: Scenario(
                **row,
                factors={
                    each["input"]: Range(each["low"], each["likely"], each["high"])
                    for each in factors
                    if each["scenario"] == row["scenario"]
                },
            )
            for row in scenarios
        },
        {each.shape: each for each in shapes},
        tuple(limits),
        shares,
        calibration,
    )


def forecast(
    model: Model,
    users: float | Values,
    scenario: Scenario,
    provider: str,
    given: Mapping[str, Range] | None = None,
    *,
    draws: int = DRAWS,
    seed: int = SEED,
) -> Forecast:
    """Sample the inputs and compute every quantity. `given` overrides the ranges of inputs.

    Each input has its own seeded random generator. Changing one input therefore leaves the samples
    of the others as they were, and two forecasts can be compared without sampling noise.
    """
    known: dict[str, Values] = {
        "users": np.full(draws, users, dtype=np.float64),
        "peak_share": np.full(draws, model.peak_share(scenario)),
    }
    for item, price in model.prices_of(provider).items():
        known[item] = np.full(draws, price.price)
    for name, usual in {**model.inputs, **(given or {})}.items():
        known[f"{name}_usually"], known[name] = _drawn(
            name, usual.only, scenario.factors.get(name), draws, seed
        )
    for name, quantity in model.quantities.items():
        if missing := formulas.names(quantity.formula) - known.keys():
            raise OperatorError(
                f"the forecast formula for {name} needs {_listed(sorted(missing))}, which is not "
                f"an input, a quantity or a price of {provider}: add it, or correct "
                "core.plan_quantities"
            )
        known[name] = np.broadcast_to(formulas.value(quantity.formula, known), (draws,))
    return Forecast(known)


@lru_cache(2000)
def _drawn(
    name: str, usual: Range, factor: Range | None, draws: int, seed: int
) -> tuple[Values, Values]:
    """Return two arrays of samples of an input: one for an ordinary day, and one for the scenario.

    The scenario's samples are the ordinary samples multiplied by `factor`, if there is one.
    """
    random = np.random.default_rng([seed, *name.encode()])
    usually = usual.drawn(random, draws)
    return usually, usually if factor is None else usually * factor.drawn(random, draws)


def likeliest(
    model: Model,
    users: float,
    scenario: Scenario,
    provider: str,
    given: Mapping[str, Range] | None = None,
) -> Mapping[str, float]:
    """Return every input, price and quantity, with each input at its likeliest value."""
    found = forecast(
        model,
        users,
        replace(scenario, factors=_fixed(scenario.factors)),
        provider,
        _fixed({**model.inputs, **(given or {})}),
        draws=1,
    )
    return {name: float(values[0]) for name, values in found.values.items()}


def _fixed(ranges: Mapping[str, Range]) -> dict[str, Range]:
    return {name: Range(each.likely, each.likely, each.likely) for name, each in ranges.items()}


def _in_order(quantities: Iterable[Quantity]) -> dict[str, Quantity]:
    """Sort quantities so that each comes after those that it depends on."""
    by_name = {each.quantity: each for each in quantities}
    graph = {name: formulas.names(each.formula) & by_name.keys() for name, each in by_name.items()}
    try:
        order = TopologicalSorter(graph).static_order()
        return {name: by_name[name] for name in order}
    except CycleError as error:
        raise OperatorError(
            f"the forecast formulas {_listed(error.args[1])} depend on each other in a cycle: "
            "correct core.plan_quantities"
        ) from None


def _listed(names: Iterable[str]) -> str:
    return ", ".join(names)
