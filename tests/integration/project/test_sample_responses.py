"""Sample responses in the manual have the keys of real ones."""

import json
import re
import uuid
from typing import Any

import psycopg
import pytest

from common.system.paths import REPOSITORY

SAMPLE = re.compile(r'^\[//\]: # "response of (\w+)"\n\n```json\n(.*?)^```', re.S | re.M)
ELISION = re.compile(r"(,\s*)?\.\.\.(?=[\]}])")
"""Matches the ellipsis with which a sample shortens a list or an object."""
SAMPLES = {
    name: text
    for page in sorted((REPOSITORY / "docs").rglob("*.md"))
    for name, text in SAMPLE.findall(page.read_text())
}
HIGH_STREET = "st_makeline(tests.town_point(0, 0), tests.town_point(600, 0))"
MIDDLE = "st_x(tests.town_point(300, 0)), st_y(tests.town_point(300, 0))"
CALLS = {
    "safe_routes": "tests.routes(0, 0, 600, 0)",
    "route_safety": f"api.route_safety(st_asgeojson({HIGH_STREET}), '2020-06-01 22:30+01')",
    "risk_at": f"api.risk_at({MIDDLE}, '2020-06-01 22:30+01')",
    "crimes_near": f"api.crimes_near({MIDDLE}, 250, now() - interval '1 day', now())",
    "record_points": """api.record_points(%(id)s, '[{"lon": 0}]')""",
    "report_incident": f"api.report_incident(%(new)s, 'followed', {MIDDLE}, now())",
    "request_report": "api.request_report(%(new)s, 'export')",
    "raise_sos": "api.raise_sos(%(new)s, lon => 0, lat => 0)",
    "analyze_route": f"api.analyze_route(%(new)s, st_asgeojson({HIGH_STREET}), language => 'en')",
}
CRIME = f"""
insert into core.crime_data (
    source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select 'test', '1', now() - interval '1 hour', st_geohash(p, 5), 'exact', 'robbery', 'robbery', p
from st_setsrid(st_point({MIDDLE}), 4326) as p
"""


def unknown(sample: Any, real: Any, path: str = "") -> list[str]:
    """Return the sample's keys that the real response lacks at the same path."""
    if isinstance(sample, dict) and isinstance(real, dict):
        # These keys are crime classes and depend on the data.
        if path.endswith((".figures", ".incidents")):
            return []
        missing = [f"{path}.{key}" for key in sample if key not in real]
        return missing + [
            name
            for key, value in sample.items()
            if key in real
            for name in unknown(value, real[key], f"{path}.{key}")
        ]
    if isinstance(sample, list) and sample and isinstance(sample[0], dict):
        assert real, f"{path} is empty"
        return unknown(sample[0], real[0], f"{path}[0]")
    return []


@pytest.fixture
def town(db: psycopg.Connection) -> psycopg.Connection:
    """Create the test town Gridton and a user who walks there."""
    person = str(uuid.uuid4())
    db.execute("select tests.add_streets()")
    db.execute(CRIME)
    db.execute(
        "select set_config('request.jwt.claims', %s, false)",
        [json.dumps({"role": "authenticated", "sub": person})],
    )
    return db


@pytest.mark.parametrize("name", SAMPLES)
def test_a_sample_has_the_keys_of_a_response(town: psycopg.Connection, name: str) -> None:
    ids = {"id": str(uuid.uuid4()), "new": str(uuid.uuid4())}
    town.execute("select api.start_journey(%(id)s, 0, 0)", ids)
    row = town.execute(f"select to_jsonb({CALLS[name]})", ids).fetchone()
    assert row is not None
    assert not unknown(json.loads(ELISION.sub("", SAMPLES[name])), row[0])
