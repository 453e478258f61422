"""The capacity planner's deployment shapes, prices and limits."""

import shutil
from datetime import UTC, datetime

import phonenumbers
import pytest

from bench.capacity import planner
from common.settings import Settings
from common.system.paths import REPOSITORY
from ops.plan import model
from ops.plan.model import likeliest
from ops.plan.model_prices import with_listed_prices
from tests.support.command import owners_environment
from tests.support.plans import asked, priced_as_in, refusal, rows, run_plan
from worker.models.gemini import Gemini

NOW = datetime(2026, 12, 26, tzinfo=UTC)


@pytest.fixture(scope="module")
def known(shared_database):
    return model.read(shared_database)


def prices(known, now=NOW, **settings):
    return with_listed_prices(known, Settings(**settings), now).prices_of("aws")


def test_the_plan_for_a_thousand_users_is_one_small_server_by_default(where):
    answer = asked(where, "cost", "--tier", "1k")
    cost = {row["quantity"]: row["p50"] for row in answer["rows"]}
    assert (cost["app_cores"], cost["database_cores"]) == (2, 0)
    assert cost["platform_cost"] < 80
    assert "No walk is watched while it is down" in answer["notes"][0]
    cluster = rows(where, "cost", "--tier", "1k", "--shape", "cluster")
    assert cluster["app_cores"]["p50"] + cluster["database_cores"]["p50"] == 14


@pytest.mark.parametrize("command", ["cost", "traffic", "sensitivity", "optimise", "explain calls"])
def test_a_forecast_says_how_to_choose_the_number_of_users(where, command):
    printed = " ".join(run_plan(where, *command.split()).stdout.split())
    assert "for 100k monthly active users. --tier takes 1k, 10k, 100k, 1M, 10M" in printed


def test_the_cost_table_begins_with_the_total(where):
    total = rows(where, "cost")["total_cost"]["p50"]
    assert f"{total:,.0f} a month" in run_plan(where, "cost").stdout.splitlines()[0]


def test_sql_and_python_agree_on_every_shape(shared_db, known):
    known = priced_as_in(shared_db, known)
    for name, shape in known.shapes.items():
        query = "select quantity, value from ops.plan('1M', 'storm', 'gcp', %s)"
        theirs = dict(shared_db.execute(query, [name]).fetchall())
        ours = likeliest(known.in_shape(shape), 1e6, known.scenarios["storm"], "gcp")
        assert theirs == pytest.approx({each: ours[each] for each in theirs})


def test_a_shape_without_prices_is_refused_and_left_out_of_comparisons(where):
    words = ("--shape", "managed")
    assert "hetzner has no prices" in refusal(where, "cost", *words, "--provider", "hetzner")
    assert "--shape to one of one-server, managed, cluster" in refusal(
        where, "cost", "--shape", "big"
    )
    levers = [row["lever"] for row in asked(where, "optimise", *words)["rows"]]
    assert "machines of gcp" in levers
    assert not [lever for lever in levers if "hetzner" in lever or "spot" in lever]


def test_a_limit_reports_its_range_worst_scenario_and_extrapolation_factor(where):
    limits = rows(where, "limits")
    primary = limits["primary_cores"]
    assert primary["users_p10"] < primary["users"] < primary["users_p90"]
    assert primary["scenario"] == "new-years-eve"
    assert primary["stretch"] > 20
    assert (limits["storage_gb"]["stretch"], limits["storage_gb"]["measured"]) == (None, "never")
    usual = rows(where, "limits", "--scenario", "ordinary-day")["primary_cores"]
    assert usual["users"] > 2 * primary["users"]


def test_the_one_server_shape_has_its_own_limits(where):
    limits = list(rows(where, "limits", "--shape", "one-server"))
    assert limits[:2] == ["one_server_cores", "default_sockets_share"]
    assert "replay_work" not in limits


def test_every_country_has_the_prefix_that_libphonenumber_gives(shared_db):
    prefixes = dict(shared_db.execute("select country, prefix from core.plan_countries").fetchall())
    assert prefixes.keys() == phonenumbers.SUPPORTED_REGIONS
    for country, prefix in prefixes.items():
        assert prefix.startswith(str(phonenumbers.country_code_for_region(country)))


def test_stored_model_prices_are_those_listed_for_the_default_models(known):
    stored, default = known.prices_of("aws"), Gemini(Settings())
    listed = prices(known)
    for item, name in (("ai_light", default.light_model), ("ai_strong", default.strong_model)):
        for each in (f"{item}_input", f"{item}_output"):
            assert (listed[each].detail, listed[each].source) == (name, "genai-prices")
            assert listed[each].price == stored[each].price


def test_model_prices_follow_the_date_and_the_settings(known):
    later = prices(known, datetime(2027, 1, 5, tzinfo=UTC))
    assert later["ai_strong_output"].price == 7.5
    other = prices(known, ai_provider="openai", ai_light_model="gpt-5-mini")
    assert (other["ai_light_output"].price, other["ai_strong_output"].price) == (2, 0)
    unknown = prices(known, ai_light_model="abacus")["ai_light_input"]
    assert "genai-prices does not list abacus" in unknown.detail


def test_the_forecast_uses_a_model_price_that_an_operator_has_changed(db):
    where = owners_environment(db)
    before = rows(where, "cost")["ai_cost"]["p50"]
    db.execute("update core.plan_prices set price = 10 * price where item like 'ai\\_light%'")
    db.commit()
    assert rows(where, "cost")["ai_cost"]["p50"] > 5 * before


def test_stored_model_prices_follow_their_dates_unless_an_operator_has_set_them(db, known):
    query = "select item, price::float8 from core.plan_prices_on(%s) where item ~ '^ai_'"
    for day in ("2026-12-31", "2027-01-01", "2030-01-01"):
        listed = prices(known, datetime.fromisoformat(f"{day}T12:00Z"))
        stored = dict(db.execute(query, [day]).fetchall())
        assert stored == {item: listed[item].price for item in stored}
    cost = "select value from ops.plan('1M') where quantity = 'ai_cost'"
    db.execute("update core.plan_prices set as_of = '2020-01-01'")
    move = (
        "update core.plan_model_prices set valid = case when lower_inf(valid)"
        " then daterange(null, current_date + %(days)s)"
        " else daterange(current_date + %(days)s, null) end"
    )
    db.execute(move, {"days": 1})
    before = db.execute(cost).fetchone()
    db.execute(move, {"days": 0})
    assert db.execute(cost).fetchone() > before
    db.execute("update core.plan_prices set price = 0.5 where item = 'ai_strong_input'")
    db.execute("update core.plan_prices set source = 'contract' where item = 'ai_strong_output'")
    own = dict(db.execute(query, ["2100-01-01"]).fetchall())
    assert (own["ai_strong_input"], own["ai_strong_output"]) == (0.5, 3.75)


def test_walks_and_accounts_need_disk_and_backups_even_without_positions(known):
    given = {"positions_a_minute": model.Range(0, 0, 0)}
    few, many = (likeliest(known, n, known.scenarios["storm"], "aws", given) for n in (1e3, 1e6))
    assert many["storage_gb"] > few["storage_gb"] + 20
    assert many["backup_gb"] > few["backup_gb"] + 20


def test_a_benchmarks_costs_reach_new_and_old_databases_but_spare_an_operators(shared_db, tmp_path):
    for folder in (planner.SCHEMA, "migrations"):
        shutil.copytree(REPOSITORY / folder, tmp_path / folder)
    costs = {"bytes_a_user": 12345.6, "primary_us_a_write": 0.5}
    migration = planner.write_costs(tmp_path, costs, dict.fromkeys(costs, "a run"), "2031-01-02")
    fitted = "select low, likely, high from core.plan_inputs where source = 'a run' order by name"

    shared_db.execute("update core.plan_inputs set likely = high where name = 'primary_us_a_write'")
    shared_db.execute(migration.read_text())
    assert shared_db.execute(fitted).fetchall() == [(6170, 12300, 24700)]

    shared_db.execute("delete from core.plan_inputs where name = any(%s)", [list(costs)])
    shared_db.execute((tmp_path / planner.SCHEMA / "450_plan_inputs.sql").read_text())
    assert shared_db.execute(fitted).fetchall() == [(6170, 12300, 24700), (0.25, 0.5, 1)]
