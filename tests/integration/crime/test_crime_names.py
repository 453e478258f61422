"""Tests `saferoute crime-names`, with which operators map crime names to categories."""

import json
import shlex

import psycopg
import pytest

from ops.loading.crimes.names import map_command
from tests.support.command import owners_environment, saferoute_here
from tests.support.models import model_stand_in
from tests.support.small_city import SIDE, SOUTH, STEP, WEST, build

JAYWALKING = "Jaywalking [/on] a :car:"
NAMES = ["ZX 17", "zx-17 ", "AGG ASLT", JAYWALKING]


@pytest.fixture(scope="module")
def city(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    """Build a small city, and import four crimes for each crime name in NAMES."""
    with psycopg.connect(shared_database) as db:
        build(db)
        environment = owners_environment(db)
    rows = [
        f"{name}-{n},2017-05-0{n} 22:00,{WEST + STEP * (SIDE / 2 + n)},{SOUTH + STEP * n},{name}"
        for name in NAMES
        for n in range(1, 5)
    ]
    path = tmp_path_factory.mktemp("crimes") / "crimes.csv"
    path.write_text("\n".join(["id,time,lon,lat,what", *rows]) + "\n")
    columns = "id=id,time=time,lon=lon,lat=lat,category=what"
    done = saferoute_here(
        *("import", "crime", path, "--city", "Small", "--source", "test", "--map", columns),
        **environment,
    )
    assert done.returncode == 0, done.stderr
    assert f"loaded as other: {JAYWALKING}" in done.stdout
    assert "  saferoute crime-names map 'ZX 17' CATEGORY\n" in done.stdout


@pytest.fixture
def owner(city: None, own_db: psycopg.Connection) -> dict[str, str]:
    return owners_environment(own_db)


def categories(db: psycopg.Connection) -> dict[str, str]:
    db.rollback()
    return dict(db.execute("select distinct published_category, category from core.crime_data"))


def test_unknown_names_are_listed_and_mapped(
    own_db: psycopg.Connection, owner: dict[str, str]
) -> None:
    listed = saferoute_here("crime-names", "list", "--json", **owner)
    unknown = {row["name"]: row["crimes"] for row in json.loads(listed.stdout)}
    assert unknown == {"ZX 17": 4, "zx-17": 4, JAYWALKING: 4}
    told = saferoute_here("crime-names", "list", **owner)
    assert JAYWALKING in told.stdout
    assert f"saferoute crime-names map '{JAYWALKING}' CATEGORY" in told.stderr
    assert "armed assault" in told.stderr

    risk = "select sum(street_density) from core.edge_risk"
    before = own_db.execute(risk).fetchone()[0]
    tried = saferoute_here("crime-names", "map", "ZX 17", "armed assault", "--dry-run", **owner)
    assert "8 loaded crimes corrected (dry run" in tried.stdout
    assert categories(own_db)["ZX 17"] == "other"

    done = saferoute_here("crime-names", "map", "ZX 17", "Armed assault", **owner)
    assert (done.returncode, "8 loaded crimes corrected" in done.stdout) == (0, True), done.stderr
    assert categories(own_db) == {
        "ZX 17": "armed assault",
        "zx-17": "armed assault",
        "AGG ASLT": "armed assault",
        JAYWALKING: "other",
    }
    assert own_db.execute(risk).fetchone()[0] > 2 * before, "and the risk of streets follows"
    listed = saferoute_here("crime-names", "list", "--json", **owner)
    assert [row["name"] for row in json.loads(listed.stdout)] == [JAYWALKING]


@pytest.mark.parametrize("name", ["- other -", "", 'it\'s 50% "off" $HOME'])
def test_the_suggested_map_command_works_for_names_with_special_characters(
    own_db: psycopg.Connection, owner: dict[str, str], name: str
) -> None:
    own_db.execute(
        "update core.crime_data set published_category = %s where category = 'other'", [name]
    )
    own_db.commit()
    shown = map_command(name).replace("CATEGORY", "theft")
    done = saferoute_here(*shlex.split(shown)[1:], **owner)
    assert (done.returncode, categories(own_db)[name]) == (0, "theft"), done.stderr


def test_an_unknown_category_is_refused(owner: dict[str, str]) -> None:
    refused = saferoute_here("crime-names", "map", "ZX 17", "armed asault", **owner)
    assert (refused.returncode, refused.stdout) == (2, "")
    assert "there is no category 'armed asault': choose one of homicide, " in refused.stderr


def test_apply_corrects_crimes_after_names_are_edited_by_sql(
    own_db: psycopg.Connection, owner: dict[str, str]
) -> None:
    own_db.execute(
        "insert into core.crime_category_names values ('jaywalking - on a car', 'public order')"
    )
    own_db.execute("insert into core.crime_category_names values ('agg aslt', 'assault')")
    own_db.commit()
    done = saferoute_here("crime-names", "apply", **owner)
    assert "8 loaded crimes corrected" in done.stdout, done.stderr
    found = categories(own_db)
    assert (found[JAYWALKING], found["AGG ASLT"]) == ("public order", "assault")
    assert "0 loaded crimes" in saferoute_here("crime-names", "apply", **owner).stdout


def test_the_reason_for_no_suggestions_is_not_hidden_by_later_warnings(own_db, owner) -> None:
    # With this variable, the program that asks the model writes to standard error as it exits.
    done = saferoute_here("crime-names", "suggest", **owner, PYTHONVERBOSE="1")
    assert "no model is configured" in done.stderr


def test_a_models_suggestions_count_only_once_they_are_accepted(own_db, owner, primary) -> None:
    rename = "update core.crime_data set published_category = 'Kidnp kidna' where source_id ^@ 'ZX'"
    own_db.execute(rename)
    own_db.commit()
    primary.let_in("worker")

    with model_stand_in() as model:

        def suggest(*words):
            return saferoute_here(
                *("crime-names", "suggest", "--json", *words),
                **owner,
                SAFEROUTE_WORKER_PASSWORD=primary.password,
                SAFEROUTE_AI_PROVIDER="stand-in",
                SAFEROUTE_AI_URL=str(model.base_url).rstrip("/"),
            )

        assert len(json.loads(suggest("--dry-run").stdout)) == 3
        done = suggest()
        assert done.returncode == 0, done.stderr
        suggested = {row["name"]: row["category"] for row in json.loads(done.stdout)}
        assert suggested == {"kidnp kidna": "kidnapping", "zx-17": None, JAYWALKING.lower(): None}
        assert suggest().stdout == done.stdout, "and no name is paid for twice"
        own_db.execute("update core.ai_budgets set amount = 0")
        own_db.commit()
        assert "the budget is spent" in suggest("--again").stderr
        stats = model.get("/stats").json()
    assert stats["calls"] == 1
    assert "kidnp" in str(stats["last_request"])
    assert not any(part in str(stats["last_request"]) for part in ("Small", "2017"))
    calls = own_db.execute("select feature, state from core.ai_calls").fetchall()
    assert calls == [("crime_names", "settled")]

    saferoute_here("crime-names", "apply", **owner)
    assert categories(own_db)["Kidnp kidna"] == "other"
    assert saferoute_here("crime-names", "accept", "zx-17", **owner).returncode == 2
    assert "4 loaded crimes" in saferoute_here("crime-names", "accept", "--all", **owner).stdout
    assert categories(own_db)["Kidnp kidna"] == "kidnapping"
    listed = json.loads(saferoute_here("crime-names", "list", "--all", "--json", **owner).stdout)
    assert [row["name"] for row in listed if row["model_labelled_by"]] == ["Kidnp kidna"]
