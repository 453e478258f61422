"""A crime is coarsened if any column of its row speaks of private life."""

from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes import loading
from ops.loading.crimes.summary import Summary
from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import Primary
from tests.support.queries import scalar
from tests.support.small_city import SOUTH, WEST, build

MAP = "id=id,time=time,lon=lon,lat=lat,category=Primary Type"
SHOWN = "select array_agg(time_precision order by occurred_at) from analytics.crimes"


class Town:
    """A city into which a test imports one file after another."""

    def __init__(self, db: psycopg.Connection, conninfo: str, folder: Path) -> None:
        self.db, self.conninfo, self.path = db, conninfo, folder / "crimes.csv"

    def load(self, heading: str, *lines: str, mapping: str = MAP) -> Summary:
        self.path.write_text("\n".join([f"id,time,lon,lat,Primary Type,{heading}", *lines]))
        request = loading.Request("Small", mapping=mapping, source="police.example")
        return loading.load(self.conninfo, self.path, request, refreshes_risk=False)

    def shown(self) -> list[str]:
        return list(scalar(self.db, SHOWN))


@pytest.fixture
def town(db: psycopg.Connection, primary: Primary, tmp_path: Path) -> Town:
    db.autocommit = True
    build(db)
    return Town(db, primary.conninfo(db.info.dbname), tmp_path)


def row(number: int, rest: str, kind: str = "BATTERY") -> str:
    place = f"{WEST + number / 1234:.6f},{SOUTH + number / 2345:.6f}"
    return f"{number},2017-03-1{number} 2{number % 4}:1{number},{place},{kind},{rest}"


@pytest.mark.parametrize(
    ("heading", "public", "private"),
    [
        ("Description", "SIMPLE", "DOMESTIC BATTERY SIMPLE"),
        ("Domestic", "false", "true"),
        ("IsDomestic", "0", "1"),
        ("is_family_violence", "N", "Y"),
        ("Häusliche Gewalt", "nein", "J"),
        ("Location Description", "SIDEWALK", "RESIDENCE"),
        ("Location", "On or near Homewood Road", "APARTMENT"),
        ("STREET_TYPE", "NON-RESIDENTIAL", "SINGLE_FAMILY_DWELLING"),
        ("Relationship", "Stranger", "Ex-wife"),
        ("Second offence", "Theft", "Rape"),
        ("tipo_lugar", "Vía pública", "Domicilio particular"),
    ],
)
def test_another_column_makes_a_crime_private(
    town: Town, heading: str, public: str, private: str
) -> None:
    town.load(heading, row(1, public), row(2, private))
    assert town.shown() == ["exact", "day"]


def test_names_of_places_and_a_victims_sex_make_no_crime_private(town: Town) -> None:
    town.load(
        "Block,Neighborhood,House number,Victim Sex,Location",
        row(1, "001XX W HOMEWOOD,Sister Bay,1,1,12 Parent St"),
    )
    assert town.shown() == ["exact"]


def test_one_private_row_coarsens_its_whole_incident(town: Town) -> None:
    rows = [row(1, "Stranger"), row(1, "Wife"), row(1, "", "VANDALISM"), row(2, "Stranger")]
    assert town.load("Relationship", *rows).loaded == 3
    assert town.shown() == ["day", "day", "exact"]


def test_a_later_file_coarsens_a_stored_crime(town: Town) -> None:
    town.load("Domestic", row(1, "false"), row(2, "false"))
    town.load("Domestic", row(1, "false"), row(2, "true"))
    assert town.shown() == ["exact", "day"]


@pytest.mark.parametrize("mapping", [MAP, MAP.removeprefix("id=id,")])
def test_the_same_file_coarsens_what_an_earlier_release_stored(town: Town, mapping: str) -> None:
    rows = [row(n, str(n > 2)) for n in range(1, 10)]
    town.load("Domestic", *rows, mapping=mapping)
    town.db.execute("update core.crime_data set published_category = 'BATTERY'")
    assert town.shown() == ["exact"] * 9
    town.load("Domestic", *rows, mapping=mapping)
    assert town.shown() == ["exact"] * 2 + ["day"] * 7


def test_a_repaired_row_is_coarsened(town: Town) -> None:
    town.load("Domestic", row(1, "false"), "2,2017-03-12 20:15,,,BATTERY,true")
    town.db.execute("update core.crime_rejects set fixed = %s", [row(2, "true").split(",")])
    town.db.execute("select core.replay_crimes(array(select reject_id from core.crime_rejects))")
    assert town.shown() == ["exact", "day"]


def test_mapping_a_name_changes_its_category_and_reveals_no_place(town: Town) -> None:
    rows = [row(1, "false", "Baccha chori"), row(2, "true", "Baccha chori"), row(3, "true", "13B")]
    assert town.load("Domestic", *rows).unknown_categories == {"Baccha chori": 2}
    owner = owners_environment(town.db)
    assert "private" not in saferoute_here("crime-names", "list", "--all", **owner).stdout
    for words in (["map", "Baccha chori", "theft"], ["apply"]):
        assert saferoute_here("crime-names", *words, **owner).returncode == 0
    categories = "select array_agg(category order by occurred_at) from analytics.crimes"
    assert scalar(town.db, categories) == ["theft", "theft", "assault"]
    assert town.shown() == ["day"] * 3
