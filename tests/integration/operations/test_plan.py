"""`saferoute plan` as an operator uses it."""

import json
from dataclasses import replace
from pathlib import Path

import numpy as np
import psycopg
import pytest

from ops.plan import calibration, formulas, model, origin
from ops.plan.forecast_options import ForecastOptions
from ops.plan.model import Model, Range, likeliest
from ops.plan.shown import number
from tests.support.accessibility import assert_accessible
from tests.support.chromium import chromium
from tests.support.command import owners_environment
from tests.support.plans import asked, priced_as_in, refusal, rows, run_plan


@pytest.fixture
def edited(db: psycopg.Connection) -> dict[str, str]:
    """Return the command's environment for a private database that the test may change."""
    return owners_environment(db)


@pytest.fixture(scope="module")
def known(shared_database: str) -> Model:
    return model.read(shared_database)


def test_the_sql_and_python_models_give_the_same_values(
    shared_db: psycopg.Connection, known: Model
) -> None:
    known = priced_as_in(shared_db, known)
    every = [(tier, name, "aws") for tier in known.tiers for name in known.scenarios]
    for tier, name, provider in [*every, ("1M", "storm", "gcp"), ("1k", "storm", "hetzner")]:
        query = "select quantity, value from ops.plan(%s, %s, %s)"
        theirs = dict(shared_db.execute(query, [tier, name, provider]).fetchall())
        shaped = known.in_shape(ForecastOptions(tier, name, provider, {}).shape_of(known))
        ours = likeliest(shaped, known.tiers[tier], known.scenarios[name], provider)
        assert theirs == pytest.approx({each: ours[each] for each in theirs})
        assert theirs.keys() == known.quantities.keys()


def test_the_same_seed_gives_the_same_forecast(where: dict[str, str]) -> None:
    first = asked(where, "cost", "--seed", "7")
    assert asked(where, "cost", "--seed", "7") == first
    assert asked(where, "cost", "--seed", "8")["rows"] != first["rows"]


def test_setting_an_input_shifts_and_narrows_the_forecast(where: dict[str, str]) -> None:
    usual = rows(where, "traffic")["positions"]
    known = rows(where, "traffic", "--set", "positions_a_minute=6")["positions"]
    assert known["p50"] < 0.7 * usual["p50"]
    assert known["p90"] / known["p10"] < usual["p90"] / usual["p10"]


def test_a_table_shows_the_tier_that_was_asked_for(where: dict[str, str]) -> None:
    words = ("traffic", "--tier", "10k", "--scenario", "new-years-eve")
    found = asked(where, *words)
    shown = run_plan(where, *words).stdout
    assert shown.startswith("10k users, new-years-eve")
    walks = next(row for row in found["rows"] if row["quantity"] == "walks_day")
    assert f"{walks['p50']:,.0f}" in shown
    compared = asked(where, "compare", "walks_day")["rows"]
    cell = next(row["10k"] for row in compared if row["scenario"] == "new-years-eve")
    assert cell == pytest.approx(walks["p50"])


def test_explain_shows_a_value_and_the_sources_of_its_inputs(where: dict[str, str]) -> None:
    answer = run_plan(where, "explain", "api_processes").stdout
    assert answer.startswith("api_processes = 2 processes")
    assert "Source: bench/rpc, commit" in answer


def test_sensitivity_names_the_most_influential_inputs(where: dict[str, str]) -> None:
    found = asked(where, "sensitivity", "search_calls")
    assert {"daily_share", "walks_a_day", "searches_a_walk"} == {
        row["input"] for row in found["rows"][:3]
    }
    first = ", ".join(row["input"] for row in found["rows"][:3])
    assert found["notes"][0] == f"The three that matter most: {first}."


@pytest.mark.parametrize(
    ("words", "reason"),
    [
        (["cost", "--tier", "5k"], "no tier 5k: set --tier to one of 1k, 10k, 100k, 1M, 10M"),
        (["cost", "--scenario", "flood"], "no scenario flood"),
        (["cost", "--provider", "azure"], "no prices for azure: choose one of aws, gcp, hetzner"),
        (["cost", "--set", "walks=3"], "has no input walks: did you mean "),
        (["cost", "--set", "walks_a_day=-3"], "walks_a_day=-3 cannot be read"),
        (["cost", "--set", "walks_a_day=3..2"], "put the smaller number first"),
        (["cost", "--set", "walks_a_day=1,5"], "with a point for decimals"),
        (["compare", "happiness"], "there is no quantity happiness"),
        (["cost", "--json", "--csv"], "--json or --csv, not both"),
        (["validate", "--users", "1e8"], "this machine has"),
        (["validate"], "saferoute stack up"),
    ],
)
def test_invalid_arguments_are_refused_with_the_reason(
    where: dict[str, str], words: list[str], reason: str
) -> None:
    assert reason in refusal(where, *words)


def test_a_missing_price_is_named(db: psycopg.Connection, edited: dict[str, str]) -> None:
    db.execute("delete from core.plan_prices where provider = 'aws' and item = 'core_month'")
    db.commit()
    assert "machines_cost needs core_month" in refusal(edited, "cost")


def test_circular_formulas_are_reported(db: psycopg.Connection, edited: dict[str, str]) -> None:
    db.execute("update core.plan_quantities set formula = 'calls' where quantity = 'read_calls'")
    db.commit()
    assert "depend on each other in a cycle" in refusal(edited, "cost")


@pytest.mark.parametrize(
    "formula",
    ["users.real", "[users]", "users if users else 1", "open(users)", "users ** 9", "'a'"],
)
def test_a_formula_may_contain_only_arithmetic(formula: str) -> None:
    with pytest.raises(model.OperatorError, match="may only use arithmetic"):
        formulas.names(formula)


def test_the_planner_commands_warn_about_a_price_older_than_a_year(
    db: psycopg.Connection, edited: dict[str, str]
) -> None:
    db.execute("update core.plan_prices set as_of = current_date")
    db.execute("update core.plan_prices set as_of = '2020-02-02' where item = 'sms_us'")
    db.commit()
    for words in (["cost"], ["traffic"], ["compare"], ["optimise"], ["sensitivity"]):
        assert "Prices older than a year: sms_us (2020-02-02)." in asked(edited, *words)["notes"]


def test_a_calibration_of_another_machine_or_commit_is_flagged(
    db: psycopg.Connection, edited: dict[str, str]
) -> None:
    def told() -> str:
        return " ".join(asked(edited, "traffic")["notes"])

    assert "`saferoute plan calibrate` measures them on yours" in told()
    insert = "insert into core.plan_calibrations (machine, commit_id, runs) values (%s, %s, '[]')"
    db.execute(insert, [origin.machine(), origin.commit()])
    db.commit()
    assert "Unit costs" not in told()
    db.execute("update core.plan_calibrations set machine = '96 cores, Abacus, 1 GB'")
    db.commit()
    assert "another kind of machine (96 cores, Abacus, 1 GB)" in told()
    db.execute(
        "update core.plan_calibrations set machine = %s, commit_id = 'abc'", [origin.machine()]
    )
    db.commit()
    assert "at another commit (abc; " in told()


@pytest.mark.parametrize("found_zero", [(), ("api_us_a_commit", "live_idle_cores")])
def test_calibration_recovers_the_unit_costs(known: Model, found_zero: tuple[str, ...]) -> None:
    """Simulate runs with random unit costs, and check that calibration recovers those costs."""
    chance = np.random.default_rng(5)
    true = {
        name: Range(value, value, value)
        for name, each in known.inputs.items()
        if each.is_measured
        for value in [each.likely * chance.uniform(0.5, 2)]
    }
    runs = [
        simulated_run(known, true, load) | {"round": number}
        for number in range(2)
        for load in calibration.LOADS.values()
    ]
    earlier = {name: replace(known.inputs[name], low=0, likely=0, high=0) for name in found_zero}
    found = calibration.fit(replace(known, inputs={**known.inputs, **earlier}), runs)
    assert found.keys() == true.keys()
    for name, each in found.items():
        assert each.likely == pytest.approx(true[name].likely, rel=0.02), name
        assert each.low <= each.likely <= each.high


def simulated_run(
    known: Model, costs: dict[str, Range], load: calibration.Load
) -> dict[str, float]:
    """Return the measurements that this load would produce with these unit costs."""
    rates = {kind: load.rates.get(kind, 0.0) for kind in ("ingest", "search", "read", "write")}
    posts, drills = rates["ingest"], load.rates.get("drill", 0.0)
    watchers = load.watchers / (load.walks or calibration.WALKS)
    found = {
        "seconds": 10.0,
        "utilisation": 0.4,
        "positions": posts * load.positions_a_post,
        "positions_a_post": load.positions_a_post,
        "ingest_calls": posts,
        "search_calls": rates["search"],
        "read_calls": rates["read"],
        "write_calls": rates["write"],
        "sign_ins": 0.0,
        "watches": load.rates.get("watch", 0.0),
        "calls": sum(rates.values()) + drills,
        "connections": float(load.watchers),
        "watched": float(load.walks),
        "watchers_a_walk": watchers,
        "deliveries": posts * watchers,
        "ingest_commits": min(posts, 100.0),
        "redis_operations": sum(rates.values()) + drills + posts,
        "messages_hour": 3600 * drills,
        "walks_second": 0.0,
        "commit_ms": costs["commit_ms"].likely,
        "redis_bytes_a_walk": costs["redis_bytes_a_walk"].likely,
    }
    values = {name: np.array(each.likely) for name, each in {**known.inputs, **costs}.items()}
    for name in known.quantities:
        if name in calibration.FITTED:
            now = {**values, **{key: np.array(value) for key, value in found.items()}}
            found[name] = float(formulas.value(calibration.expanded(known, name, found), now))
    found["disk_bytes"] = found["positions"] * costs["bytes_a_position"].likely
    return found


def test_charts_writes_png_files_and_an_index_page(where: dict[str, str], tmp_path: Path) -> None:
    answer = run_plan(where, "charts", tmp_path / "charts")
    assert answer.returncode == 0, answer.stderr
    page = (tmp_path / "charts" / "index.html").read_text()
    pictures = sorted(path.name for path in (tmp_path / "charts").glob("*.png"))
    assert pictures == ["cost-a-user.png", "drivers.png", "load.png"]
    assert all(f'src="{name}"' in page for name in pictures)


async def test_the_charts_page_shows_costs_and_machines_on_a_phone(
    where: dict[str, str], tmp_path: Path
) -> None:
    assert run_plan(where, "charts", tmp_path).returncode == 0
    printed = json.loads(run_plan(where, "cost", "--json").stdout)["rows"]
    medians = {row["quantity"]: number(row["p50"]) for row in printed}
    async with chromium() as browser:
        page = await browser.new_page(viewport={"width": 320, "height": 568}, is_mobile=True)
        await page.goto((tmp_path / "index.html").as_uri())
        assert await page.evaluate("document.documentElement.scrollWidth") == 320
        costs, machines = await page.get_by_role("row", name="100k").all_inner_texts()
        assert medians["total_cost"] in costs.split()
        assert medians["database_cores"] in machines.split()
        await assert_accessible(page)
