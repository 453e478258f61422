"""`saferoute export` writes files that other tools can read."""

import csv
import json
from pathlib import Path

import gpxpy
import psycopg
import pyarrow.parquet
import pytest
import shapely

pytestmark = pytest.mark.xdist_group("analytics")


def test_geoparquet_has_every_row_with_its_geometry(
    run, analyst: psycopg.Connection, tmp_path: Path
):
    done = run("export", "risk_by_street", tmp_path / "streets.parquet", "--city", "wexbourne")
    assert done.returncode == 0, done.stderr
    table = pyarrow.parquet.read_table(tmp_path / "streets.parquet")
    geo = json.loads(table.schema.metadata[b"geo"])
    assert geo["columns"][geo["primary_column"]]["encoding"] == "WKB"
    query = "select id, st_asbinary(geom) from analytics.risk_by_street"
    found = zip(table["id"].to_pylist(), shapely.from_wkb(table["geom"].to_pylist()), strict=True)
    assert {number: place.wkt for number, place in found} == {
        number: shapely.from_wkb(line).wkt for number, line in analyst.execute(query)
    }


def test_csv_escapes_text_that_a_spreadsheet_would_run_as_a_formula(run, tmp_path: Path):
    done = run("export", "risk_by_street", tmp_path / "streets.csv")
    assert done.returncode == 0, done.stderr
    with (tmp_path / "streets.csv").open(newline="") as file:
        rows = list(csv.DictReader(file))
    names = {row["street"] for row in rows}
    assert "'=1+1" in names
    assert not any(name.startswith(("=", "+", "-", "@")) for name in names)
    assert rows[0]["geom"].startswith("LINESTRING")


def test_geojson_is_valid(run, analyst: psycopg.Connection, tmp_path: Path):
    (month,) = analyst.execute("select max(month) from analytics.walks_by_cell").fetchone()
    words = ("--month", f"{month:%Y-%m}", "--city", "Wexbourne")
    done = run("export", "walks_by_cell", tmp_path / "walks.geojson", *words)
    assert done.returncode == 0, done.stderr
    features = json.loads((tmp_path / "walks.geojson").read_text())["features"]
    assert {feature["properties"]["month"] for feature in features} == {str(month)}
    assert len({feature["id"] for feature in features}) == len(features) > 0
    assert shapely.geometry.shape(features[0]["geometry"]).is_valid
    assert all(shapely.geometry.shape(each["geometry"]).exterior.is_ccw for each in features)


def test_gpx_has_streets_as_tracks_and_cells_as_waypoints(run, tmp_path: Path):
    for view in ("risk_by_street", "walks_by_cell"):
        done = run("export", view, tmp_path / f"{view}.gpx")
        assert done.returncode == 0, done.stderr
    streets, cells = (
        gpxpy.parse((tmp_path / f"{view}.gpx").read_text())
        for view in ("risk_by_street", "walks_by_cell")
    )
    assert len(streets.tracks) > 1000
    assert "=1+1" in {track.name for track in streets.tracks}
    assert cells.waypoints


def test_a_view_may_be_named_with_its_schema(run, tmp_path):
    done = run("export", "analytics.sources", tmp_path / "x.csv")
    assert "rows of sources" in done.stdout, done.stderr


def test_a_month_without_data_is_pointed_out(run, tmp_path):
    done = run("export", "crimes", tmp_path / "x.csv", "--month", "2001-01")
    assert (done.returncode, "may mean no data" in done.stderr) == (0, True)
    assert "The crime data cover only 'Wexbourne' from" in done.stderr


def test_a_misspelt_city_is_pointed_out(run, tmp_path):
    done = run("export", "risk_by_street", tmp_path / "x.csv", "--city", "Wexborne")
    assert "no rows for the city 'Wexborne'. Its cities are: Wexbourne" in done.stderr


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("people", "x.csv"), "there is no view people: choose one of alert_response_times, "),
        (("sources", "x.xls"), "is not supported: use one of .parquet, .geojson, .csv, .gpx"),
        (("sources", "x.csv", "--month", "2026-11"), "sources has no month"),
        (("walks_by_cell", "x.csv", "--month", "November"), "takes a month as 2026-11"),
        (("data_as_of", "x.gpx"), "has no coordinates"),
        (("sources", "there.csv"), "there.csv already exists"),
        (("sources", "nowhere/x.csv"), "No such file or directory"),
    ],
)
def test_an_invalid_export_fails_with_a_clear_message(run, tmp_path, monkeypatch, words, message):
    monkeypatch.chdir(tmp_path)
    Path("there.csv").write_text("mine")
    done = run("export", *words)
    assert done.returncode == 2
    assert message in done.stderr
    assert [path.name for path in tmp_path.iterdir()] == ["there.csv"]
    assert Path("there.csv").read_text() == "mine"


def test_an_export_with_a_wrong_password_reports_the_authentication_failure(
    run, db: psycopg.Connection, tmp_path: Path
):
    done = run("export", "sources", tmp_path / "x.csv", SAFEROUTE_ANALYST_PASSWORD="old")
    assert done.returncode == 2
    assert 'password authentication failed for user "analyst"' in done.stderr
