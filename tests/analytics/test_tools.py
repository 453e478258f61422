"""The dashboards, the notebook, the QGIS project and ogr2ogr work on the current schema."""

import json
import re
import sqlite3
import subprocess
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import psycopg
import pytest

from common.system.paths import REPOSITORY
from tests.analytics.conftest import PASSWORD
from tests.support.postgres import Primary

pytestmark = pytest.mark.xdist_group("analytics")

TOOLS = REPOSITORY / "deploy" / "analytics"
DASHBOARDS = sorted((TOOLS / "grafana" / "dashboards").glob("*.json"))
LOGINS = {"saferoute-analysts": "analyst", "saferoute-operators": "operator"}


def queries(board: dict[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yield the title, data source and SQL of each query in a dashboard."""
    for variable in board["templating"]["list"]:
        yield variable["name"], variable["datasource"]["uid"], variable["query"]
    for panel in board["panels"]:
        for target in panel["targets"]:
            if "rawSql" in target:
                yield panel["title"], target["datasource"]["uid"], target["rawSql"]


def as_grafana_sends_it(query: str, month: str) -> str:
    query = re.sub(r"\$__timeFilter\((\w+)\)", r"\1 between '2016-01-01' and now()", query)
    return query.replace("${city:sqlstring}", "'Wexbourne'").replace("${month:sqlstring}", month)


@pytest.mark.parametrize("path", DASHBOARDS, ids=lambda path: path.stem)
def test_every_dashboard_panels_query_returns_rows(
    path: Path, primary: Primary, analysed: str, analyst
) -> None:
    (month,) = analyst.execute("select max(m)::text from analytics.walk_months() as m").fetchone()
    empty = set()
    for title, source, query in queries(json.loads(path.read_text())):
        where = psycopg.conninfo.make_conninfo(
            primary.conninfo(analysed), user=LOGINS[source], password=PASSWORD
        )
        with psycopg.connect(where) as connection:
            if not connection.execute(as_grafana_sends_it(query, f"'{month}'")).fetchall():
                empty.add(title)
    # These two panels may be empty, because the test database has no alerts and no standbys.
    assert empty <= {"How fast is help?", "Replicas"}


def test_the_crimes_by_class_panel_ends_at_the_newest_month_with_data(analyst) -> None:
    board = json.loads((TOOLS / "grafana/dashboards/analysts.json").read_text())
    (query,) = (query for title, _, query in queries(board) if title == "Crimes by class")
    rows = analyst.execute(as_grafana_sends_it(query, "''")).fetchall()
    newest = (
        "select to_char(max(last_month), 'YYYY-MM') from analytics.sources where city = 'Wexbourne'"
    )
    assert rows[-1][0] == analyst.execute(newest).fetchone()[0]
    assert any(any(row[1:]) for row in rows)


def test_dashboards_use_only_provisioned_data_sources() -> None:
    provisioned = (TOOLS / "grafana/provisioning/datasources/saferoute.yaml").read_text()
    for path in DASHBOARDS:
        for uid in set(re.findall(r'"uid": "(saferoute-[a-z]+)"', path.read_text())) - {
            json.loads(path.read_text())["uid"]
        }:
            assert f"uid: {uid}\n" in provisioned


def test_the_notebook_runs(primary: Primary, analysed: str, monkeypatch) -> None:
    monkeypatch.setenv("MPLBACKEND", "agg")
    monkeypatch.setenv("PGPORT", str(primary.port))
    monkeypatch.setenv("PGDATABASE", analysed)
    monkeypatch.setenv("PGPASSWORD", PASSWORD)
    notebook = json.loads((TOOLS / "the-city.ipynb").read_text())
    known: dict[str, Any] = {}
    for cell in notebook["cells"]:
        if cell["cell_type"] == "code":
            exec("".join(cell["source"]), known)
    assert len(known["walks"]) > 0


def test_layers_of_the_qgis_project_exist(analyst: psycopg.Connection) -> None:
    project = (TOOLS / "qgis" / "saferoute.qgs").read_text()
    layers = re.findall(
        r'<datasource>[^<]*key=\'(\w+)\'[^<]*table="analytics"\."(\w+)" \((\w+)\)', project
    )
    assert len(layers) >= 4
    for key, table, geometry in layers:
        analyst.execute(f"select {key}, {geometry} from analytics.{table} limit 0")


def test_ogr2ogr_exports_each_view_with_a_geometry(analyst, tmp_path: Path) -> None:
    views = analyst.execute(
        """select table_name::text from information_schema.columns
        where table_schema = 'analytics' and udt_name = 'geometry'"""
    ).fetchall()
    assert len(views) >= 10
    at = analyst.info
    source = f"PG:host={at.host} port={at.port} dbname={at.dbname} user=analyst password={PASSWORD}"
    for (view,) in views:
        path = tmp_path / f"{view}.gpkg"
        done = subprocess.run(
            ["ogr2ogr", path, source, view], capture_output=True, text=True, check=False
        )
        assert (done.returncode, done.stderr) == (0, ""), f"{view}: {done.stderr}"
        count = f"select count(geom) from {view}"
        with closing(sqlite3.connect(path)) as file:
            assert file.execute(count).fetchone() == analyst.execute(count).fetchone() != (0,), view
            assert file.execute("select srs_id from gpkg_contents").fetchall() == [(4326,)], view
