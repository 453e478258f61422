"""The API responds to the shared conformance cases as PostgREST would."""

from collections.abc import Iterator

import pytest
from pytest_postgresql.executors import NoopExecutor

from tests.conformance.cases import cases, replay
from tests.conformance.server import functions, server
from tests.support.postgres import Primary
from tests.support.shared import shared

CONFIGS = (
    "{}",
    '{"jwt_aud": "saferoute"}',
    '{"db_anon_role": null}',
    '{"db_schemas": "api,api2"}',
)


@pytest.fixture(scope="module", autouse=True)
def served(primary: Primary, template: NoopExecutor) -> Iterator[None]:
    with functions(primary, template, shared("conformance/conformance_fixtures.sql")):
        yield


@pytest.mark.parametrize("config", CONFIGS)
@pytest.mark.outside
def test_responses_match_postgrest(primary: Primary, config: str) -> None:
    found = cases(shared("conformance/postgrest_cases.jsonl"))
    assert {case.config for case in found} == {*CONFIGS}
    with server(primary, config) as url:
        assert replay(url, [case for case in found if case.config == config]) == {}
