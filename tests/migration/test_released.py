"""The database of every release migrates to what sql/ installs, keeps its rows and keeps working.

Each database is migrated only once, because that takes seconds. To test a new data migration, store
its input in `add_awkward_rows` and check the result in a test that uses `migrated`.
"""

import difflib
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import psycopg
import pytest

from ops.database.schema import drift
from ops.database.schema.migrations import known
from ops.database.schema.sources import files
from ops.database.schema.upgrade import bring_up_to_date, state_of
from tests.migration.awkward_rows import CUSTOM_TEXTS, CUSTOMIZED, HOURS, NUMBERS, add_awkward_rows
from tests.migration.dump import roles, rows, schema_text
from tests.migration.releases import ALERT, DATABASE, DUMPS, RELEASES, WALKER, call, server_of
from tests.support.postgres import Primary

pytestmark = pytest.mark.xdist_group("releases")

ROBIN = "01a29226-f64b-7725-8a30-c6d4f5c85cc1"
ZOE = "6d80c10b-11d2-4afc-9a8c-43479b1b2afd"
WATCHED = "b3686be3-c3b9-4006-b67d-035efea0a512"
"""The id of a watched walk in the first release's dump. Its walker has stopped sending positions.
"""
CALLS_FOR_HELP = "7763a880-94f3-476c-9f87-e83feb17dd17"
RENEWED = {
    # Reference data that each release replaces. Customized rows are tested separately.
    "core.alert_transitions",
    "core.countries",
    "core.crime_category_names",
    "core.endpoint_classes",
    "core.endpoints",
    "core.error_codes",
    "core.installed_files",
    "core.installed_objects",
    "core.message_templates",
    "core.numbering_plans",
    "core.plan_inputs",
    "core.plan_prices",
    "core.plan_quantities",
    "core.time_zone_aliases",
    "core.user_data",
    "core.watch_transitions",
}
DROPPED = {"core.street_risks"}
"""Tables whose values a view now calculates."""
CHANGED = {
    # Columns that a migration changes on purpose.
    "core.crime_coverage": {"covered_period", "area"},
    # Risk at the edge of the crime data's area becomes unknown, which changes the scale of all risk
    # values.
    "core.city_risk": {"categories", "coverage_digest", "reference_density", "refreshed_at"},
    "core.edge_risk": {"is_covered"},
    # These sums are calculated again, from that risk and in another order.
    "core.city_cells": {"streets_m", "known_share", "risks", "as_of"},
    "core.owed_kinds": {"description"},
    "core.plan_limits": {"meaning", "remedy"},
    "core.risk_factors": {"all_factors", "street_factors", "mean_risk"},
    "core.road_links": {"all_density", "street_density"},
    # Sensitive crimes move from their exact position to a grid point. Another test checks that the
    # total is right.
    "core.recent_crimes": {"band", "x_m", "y_m", "crimes"},
    # A sidewalk gets the lighting of its street.
    "core.road_edges": {"is_lit"},
    # Opening hours that may have been misread become unknown.
    "core.places": {"open_minutes"},
    # A phone number that was stored with an extra zero after the country code is corrected.
    "core.contacts": {"address"},
    "core.contact_consents": {"address_digest"},
    # These flags become rows of core.owed_messages, and a count in core.alert_settings.
    "core.alerts": {"next_tier_at", "follow_up", "wrong_codes", "repeats"},
}
TABLES = """
select format('%s.%s', c.relnamespace::regnamespace, c.relname),
    array(select a.attname::text from pg_attribute as a
        where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped order by a.attnum)
from pg_class as c
where c.relkind in ('r', 'p') and not c.relispartition
    and c.relnamespace::regnamespace::text in ('core', 'partman')
order by 1
"""
CORNER = """
select a.name, b.name, st_x(st_endpoint(a.geom)), st_y(st_endpoint(a.geom))
from core.road_edges as a inner join core.road_edges as b on b.source = a.target
where a.name < b.name
order by a.edge_id, b.edge_id
limit 1
"""
NOT_DUMPED = ("core.known_periods", "core.search_words", "core.message_templates")
"""Tables that are left out of the dump comparison.

Imports add rows to core.known_periods and core.search_words. Separate queries compare
core.search_words and core.message_templates.
"""
OPERATORS_OWN = {"a8386df.dump": ("core.rate_limits", "core.site")}
"""Reference tables that were edited before a dump was made. `test_every_row_is_kept` has them."""
WORDS = "select * from core.search_words order by word"
SYNONYMS = """
select * from core.search_words where word in (select word from core.search_synonyms) order by word
"""
Tables = dict[str, tuple[list[str], set[str]]]


@dataclass(frozen=True)
class Upgrade:
    """A server whose database has been migrated, and the rows that it had before."""

    name: str
    primary: Primary
    before: Tables
    rerun: set[str]
    """The digests of the files of sql/ that the migration had to run."""


@pytest.fixture(scope="module")
def upgrade_of(cluster_directory: Path) -> Iterator[Callable[[str], Upgrade]]:
    """A function that migrates a release on first use. The servers run until the module ends."""
    with ExitStack() as servers:

        @cache
        def upgrade(name: str) -> Upgrade:
            primary = servers.enter_context(server_of(name, cluster_directory / "releases" / name))
            with psycopg.connect(primary.conninfo(DATABASE)) as connection:
                add_awkward_rows(connection, name)
                before = rows_of(connection)
                rerun = {source.digest for source in state_of(connection, known()).outdated}
            list(bring_up_to_date(primary.conninfo(DATABASE), known()))
            return Upgrade(name, primary, before, rerun)

        yield upgrade


@pytest.fixture(params=[*RELEASES, *DUMPS])
def upgrade(upgrade_of: Callable[[str], Upgrade], request: pytest.FixtureRequest) -> Upgrade:
    return upgrade_of(request.param)


@pytest.fixture
def migrated(upgrade: Upgrade) -> Iterator[psycopg.Connection]:
    """A connection to the migrated database. The test's changes are rolled back."""
    with (
        psycopg.connect(upgrade.primary.conninfo(DATABASE)) as connection,
        connection.transaction(force_rollback=True),
    ):
        yield connection


def only(*names: str) -> pytest.MarkDecorator:
    """Run a test on these databases instead of all."""
    return pytest.mark.parametrize("upgrade", names, indirect=True)


def rows_of(connection: psycopg.Connection) -> Tables:
    """Return each table's columns, and its rows as text."""
    return {
        table: (columns, _rows(connection, table, columns))
        for table, columns in connection.execute(TABLES).fetchall()
    }


def _rows(connection: psycopg.Connection, table: str, columns: list[str]) -> set[str]:
    kept = [f'"{name}"' for name in columns if name not in CHANGED.get(table, set())]
    query = f"select row({', '.join(kept)})::text from {table}"
    return {row for (row,) in connection.execute(query).fetchall()}


def reference_rows(connection: psycopg.Connection, *options: str) -> dict[str, str]:
    """Return the rows of each table that an installation fills, as INSERT statements."""
    found: dict[str, list[str]] = {}
    excluded = (f"--exclude-table={table}" for table in NOT_DUMPED)
    for line in rows(connection, *options, *excluded).splitlines():
        # The test town brings crime categories of its own, whose names begin with "small".
        if line.startswith("INSERT INTO ") and "VALUES ('small " not in line:
            found.setdefault(line.split()[2], []).append(line)
    return {table: "\n".join(lines) for table, lines in found.items()}


@pytest.fixture(scope="module")
def installed(from_sources: psycopg.Connection) -> dict[str, str]:
    """The schema, roles and reference rows of a new installation, as text."""
    tables = reference_rows(from_sources)
    return {"schema": schema_text(from_sources, "--create"), "roles": roles(from_sources), **tables}


def test_a_migrated_release_equals_a_new_installation(
    installed: dict[str, str], from_sources: psycopg.Connection, upgrade: Upgrade
) -> None:
    """A migrated database must not drift from a new installation in schema, roles or reference
    rows.
    """
    with psycopg.connect(upgrade.primary.conninfo(DATABASE), autocommit=True) as connection:
        # Drop pg_stat_statements before comparing, because `stack up` adds it and sql/ does not.
        connection.execute("drop extension if exists pg_stat_statements")
        tables = [f"--table={name}" for name in installed.keys() - {"schema", "roles"}]
        # Only the choice about retention may differ: a migration leaves it to the operator.
        [(_, days)] = connection.execute("table core.retention_choice")
        assert (days is not None) == ("core.retention_choice" in upgrade.before)
        connection.execute("select core.choose_retention(0)")
        found = reference_rows(connection, *tables)
        connection.execute("select core.choose_retention(%s)", [days])
        found |= {"schema": schema_text(connection, "--create"), "roles": roles(connection)}
        assert drift.differences(connection) == []
        assert connection.execute(SYNONYMS).fetchall() == from_sources.execute(WORDS).fetchall()
    differences = [
        line
        for part, wanted in installed.items()
        if part not in OPERATORS_OWN.get(upgrade.name, ())
        for line in difflib.unified_diff(
            wanted.splitlines(),
            found.get(part, "").splitlines(),
            "sql",
            "migrations",
            lineterm="",
            n=2,
        )
    ]
    assert not differences, "\n".join([*differences, "`make migration NAME=add_a_thing`"])


def test_every_row_is_kept(upgrade: Upgrade, migrated: psycopg.Connection) -> None:
    assert sum(bool(stored) for _, stored in upgrade.before.values()) > 30
    lost = {
        table: min(missing)
        for table, (columns, stored) in upgrade.before.items()
        if table not in RENEWED | DROPPED and (missing := stored - _rows(migrated, table, columns))
    }
    assert not lost, "one lost row of each table"


@only("a8386df.dump")
def test_analysts_see_the_same_risk(upgrade: Upgrade, migrated: psycopg.Connection) -> None:
    query = """
        select row(id, city_id, risk_by_day, risk_in_the_evening, risk_at_night)::text
        from analytics.risk_by_street inner join core.cities on name = city
    """
    _, stored = upgrade.before["core.street_risks"]
    assert stored
    assert not stored - {row for (row,) in migrated.execute(query)}


@only("9f1e343.dump")  # Every moved file has also changed since the earlier releases.
def test_files_that_were_only_moved_are_not_run_again(upgrade: Upgrade) -> None:
    paths = dict(row[1:].split(",")[1::-1] for row in upgrade.before["core.installed_files"][1])
    moved = {each.digest for each in files() if paths.get(each.digest, each.name) != each.name}
    assert moved
    assert not moved & upgrade.rerun


def test_a_second_migration_has_nothing_to_do(migrated: psycopg.Connection) -> None:
    state = state_of(migrated, known())
    assert (state.pending, state.outdated, state.obsolete) == ([], [], [])


def test_message_texts_are_updated_unless_customized(
    upgrade: Upgrade, migrated: psycopg.Connection, from_sources: psycopg.Connection
) -> None:
    query = "select * from core.message_templates"
    found, new = (set(each.execute(query).fetchall()) for each in (migrated, from_sources))
    assert found - new == (set(CUSTOM_TEXTS) if upgrade.name in CUSTOMIZED else set())
    assert {row[:3] for row in found} == {row[:3] for row in new}


@only("6ff6b81")
def test_customized_forecast_inputs_and_prices_are_kept(migrated: psycopg.Connection) -> None:
    tokens, price = "name = 'ai_input_tokens'", "(provider, item) = ('hetzner', 'core_month')"
    migrated.execute(f"update core.plan_inputs set likely = 2000 where {tokens}")
    migrated.execute(f"update core.plan_prices set price = 9 where {price}")
    for pattern in ("sql/schema/*/*_plan_[ip][nr]*.sql", "migrations/*_prices_of_forecasts.sql"):
        for file in sorted(Path(__file__).parents[2].glob(pattern)):
            migrated.execute(file.read_bytes())
    kept = migrated.execute(
        f"select likely, price from core.plan_inputs, core.plan_prices where {tokens} and {price}"
    )
    assert kept.fetchall() == [(2000, 9)]


@only("266efe9", "266efe9.dump")
def test_numbers_with_an_extra_zero_are_corrected(migrated: psycopg.Connection) -> None:
    found = migrated.execute(
        "select right(user_id::text, 1)::integer, address from core.contacts where name = 'Our Mum'"
    )
    expected = sorted((walker, becomes) for (walker, _), becomes in NUMBERS.items())
    assert sorted(found.fetchall()) == expected


@only("9f1e343")
def test_stored_opening_hours_are_kept_only_if_they_are_plain(migrated: psycopg.Connection) -> None:
    query = """select p.opening_hours, core.open_for(p, '2027-01-02 01:00') is not null
        from core.places as p where p.city_id = 0"""
    assert dict(migrated.execute(query).fetchall()) == HOURS


def test_place_search_finds_streets_and_crossings_imported_before_the_migration(
    migrated: psycopg.Connection,
) -> None:
    one, other, lon, lat = migrated.execute(CORNER).fetchone()
    street, crossing, place = migrated.execute(
        "select api.search_places(%s) -> 0, api.search_places(%s) -> 0, api.place_at(%s, %s)",
        [one.lower(), f"{one} and {other}", lon, lat],
    ).fetchone()
    assert street["name"] == one
    assert crossing["name"] == f"{one} & {other}"
    assert {place["street"], place["cross_street"]} == {one, other}
    assert place["emergency_number"]


@only("9f1e343.dump")
def test_stored_maps_get_the_junctions_that_an_import_gives(migrated: psycopg.Connection) -> None:
    query = "select * from core.road_junctions order by vertex_id"
    stored = migrated.execute(query).fetchall()
    with migrated.transaction(force_rollback=True):
        migrated.execute("create temporary table edges as table core.road_edges")
        migrated.execute("delete from core.road_edges")
        migrated.execute("insert into core.road_edges table edges")
        assert stored == migrated.execute(query).fetchall() != []


@only("9f1e343.dump")
def test_stored_maps_get_all_their_main_roads_in_wide_tiles(migrated: psycopg.Connection) -> None:
    length = """
        select sum(st_length(st_transform(geom, 4326)::geography)) from core.{}
        where highway = any(core.tile_highways(11))
    """
    [[merged]], [[whole]] = (
        migrated.execute(length.format(table)) for table in ("overview_lines", "road_edges")
    )
    assert merged / whole == pytest.approx(1, abs=0.02)


@only("6ff6b81.dump")
def test_night_routes_avoid_woodland_trails_on_a_map_imported_before_the_migration(
    migrated: psycopg.Connection,
) -> None:
    night = "2026-12-25T23:30-05:00"
    query = "select api.safe_routes(-77.07173, 38.9247, -77.0523, 38.93414, %s)"
    safest = migrated.execute(query, [night]).fetchone()[0]["features"][-1]["properties"]
    assert not [step for step in safest["steps"] if "Trail" in step["street"]]
    assert (safest["fast_road_m"], safest["unmarked_crossings"]) == (None, None), "not judged yet"
    rim = migrated.execute("select api.risk_at(-77.0405, 38.9342, %s)", [night]).fetchone()[0]
    assert rim["risk"] is None
    sidewalks = "select count(*) from core.road_edges where sidewalk_of = '6th Street Northeast'"
    assert migrated.execute(sidewalks).fetchone()[0] > 10


def test_recent_crimes_are_counted_right_after_the_migration(migrated: psycopg.Connection) -> None:
    """The migration fills core.recent_crimes, so no refresh of the risk is needed."""
    counted, stored = migrated.execute(
        """
        select (select sum(crimes) from core.recent_crimes), count(*)
        from core.cities as c, upper(core.city_data_period(c.city_id)) as until,
            core.crime_data as d
        where d.geom && core.risk_area(c) and d.occurred_at between until - interval '1 y' and until
        """
    ).fetchone()
    assert counted == stored >= 90


@pytest.mark.parametrize(
    ("upgrade", "walker", "alert"),
    [
        *((release, WALKER, ALERT) for release in RELEASES),
        (
            "6ff6b81.dump",
            "00000000-0000-4000-8000-000000000001",
            "93303fd4-8b84-4213-bdb4-208347a31f8a",
        ),
    ],
    indirect=["upgrade"],
)
def test_an_open_alert_can_be_ended(migrated: psycopg.Connection, walker: str, alert: str) -> None:
    assert call(migrated, walker, "api.alert_status(%s)", alert)["state"] == "active"
    migrated.execute("select tasks.escalate()")
    assert call(migrated, walker, "api.resolve_alert(%s)", alert)["state"] == "resolved"


@only("266efe9.dump")
def test_watched_walks_and_open_alerts_keep_working_after_the_migration(
    migrated: psycopg.Connection,
) -> None:
    alerts = "select cause from core.alerts where journey_id = %s"
    before = migrated.execute(alerts, [WATCHED]).fetchall()
    for minutes in range(0, 90, 15):  # The walker is warned before the alarm.
        now = "now() + make_interval(mins => %s)"
        migrated.execute(f"select tasks.sweep_journeys({now})", [minutes])
    for _ in range(3):  # Each call handles one walk.
        migrated.execute("select tasks.sound_alarm(now() + interval '2 hours')")
    after = migrated.execute(alerts, [WATCHED]).fetchall()
    assert len(after) == len(before) + 1, "nobody has heard of the walker"

    state = call(migrated, ZOE, "api.alert_status(%s)", CALLS_FOR_HELP)
    assert state["state"] == "active"
    migrated.execute("select tasks.escalate()")
    assert call(migrated, ZOE, "api.resolve_alert(%s)", CALLS_FOR_HELP)["state"] == "resolved"
    contacts = call(migrated, ROBIN, "api.my_contacts()")
    assert {contact["name"] for contact in contacts} == {"Sam", "Alex"}


@only("9f1e343.dump")
def test_hidden_alerts_stay_open_and_hidden_until_they_lapse(migrated: psycopg.Connection) -> None:
    query = "select user_id::text, alert_id from core.alerts where is_duress and ended_at is null"
    migrated.execute("select tasks.escalate()")
    alerts = migrated.execute(query).fetchall()
    assert len(alerts) == 3
    for walker, alert in alerts:
        assert call(migrated, walker, "api.alert_status(%s)", alert)["state"] == "resolved"
    migrated.execute("update core.owed_messages set due_at = now() where kind = 'lapse'")
    migrated.execute("select tasks.escalate()")
    assert migrated.execute(query).fetchall() == []


@only("a8386df.dump")
def test_open_alerts_and_walks_go_on_with_their_links(migrated: psycopg.Connection):
    def column(query, *values):
        return [row[0] for row in migrated.execute(query, values)]

    assert column("select tasks.sweep_journeys()")[0]["failed"] == 0
    # The dump has only the digests of its links, so give one link of each alert a known token.
    tokens = column("""
        update core.alert_links set digest = sha256(alert_id::text::bytea), made_at = now()
        where digest in (
            select distinct on (a.alert_id) l.digest
            from core.alerts as a
            inner join core.alert_links as l using (alert_id)
            inner join core.alert_deliveries as d using (delivery_id)
            where a.ended_at is null
                and core.has_consent(a.alert_id, d.contact_id, d.recipient_id, d.address)
            order by a.alert_id, l.made_at desc
        )
        returning alert_id::text
    """)
    pages = [column("select api.acknowledge_by_link(%s)", token)[0] for token in tokens]
    assert {page["state"] for page in pages} == {"acknowledged"}
    assert any(page["duress"] for page in pages)
    assert any(page["other_alarm_open"] for page in pages)
