"""Follow docs/tutorials/add-an-endpoint.md in a copy of the source tree."""

import json
import shutil
import sys
from pathlib import Path

import pytest
from jsonschema import validate

from common.system.paths import REPOSITORY
from tests.sql import test_pgtap
from tests.support.postgres import Primary
from tests.support.serving import SECRET, database_to_serve, serve
from tests.support.tutorials import assert_shows, blocks, run, with_variables

TUTORIAL = "add-an-endpoint"
DATABASE = "tutorial"
FOLDERS = (
    *("api", "common", "ops", "sql", "migrations", "languages"),
    *("docs/reference", "tests/sql/people/accounts", "web/api-page"),
)
EDITED_TESTS = ("tests/contract/story.py", "tests/integration/api/test_standby.py")
SLOW_COMMANDS = {
    # The test starts the API itself, so replace `make up` with just its migration step.
    "make up\n": ".venv/bin/saferoute migrate >&2\n",
    # Skip this command, because tests/integration/project/test_reference.py already tests it.
    ".venv/bin/saferoute reference\n": "",
    # tests/contract/clients/test_generated.py tests this one.
    ".venv/bin/python clients/python/generate.py\n": "",
}


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """Copy the files that the tutorial needs to a temporary folder, and link `.venv` into it."""
    for folder in FOLDERS:
        shutil.copytree(REPOSITORY / folder, tmp_path / folder)
    for file in ("pyproject.toml", *EDITED_TESTS):
        (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(REPOSITORY / file, tmp_path / file)
    (tmp_path / ".venv").symlink_to(sys.prefix)
    return tmp_path


def test_the_tutorial_adds_a_working_endpoint(clone: Path, primary: Primary, template) -> None:
    steps = blocks(TUTORIAL, "sh")
    # Skip the tutorial's pytest step, because a nested pytest would start its own servers. This
    # test runs the tutorial's new pgTAP file directly instead.
    (nested_pytest,) = [step for step in steps if ".venv/bin/pytest" in step]
    script = "".join(steps).replace(nested_pytest, "")
    for command, replacement in SLOW_COMMANDS.items():
        assert script.count(command) == 1
        script = script.replace(command, replacement)
    installation, first_call, calls = script.partition("API=")
    where = primary.conninfo(DATABASE)
    environment = {
        "PYTHONPATH": str(clone),
        "SAFEROUTE_ENV_FILE": "/dev/null",
        "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{primary.port}",
        "SAFEROUTE_DATABASE": DATABASE,
        "SAFEROUTE_ADMIN_PASSWORD": primary.password,
        "SAFEROUTE_AUTHENTICATOR_PASSWORD": primary.password,
        "SAFEROUTE_JWT_SECRET": SECRET,
    }
    with database_to_serve(primary, template, DATABASE) as database:
        run(installation, clone, **environment)
        with serve([primary.port], DATABASE, primary.password) as api:
            output = run(with_variables(first_call + calls, API=api.url), clone, **environment)
        registered = "select class from core.endpoints where endpoint = 'my_places_near'"
        assert database.execute(registered).fetchall() == [("reads",)]
        for file in (
            clone / "tests/sql/people/accounts/my_places_near.sql",
            REPOSITORY / "tests/sql/rules.sql",
        ):
            with test_pgtap.connect(where) as session:
                test_pgtap.test_pgtap(file, session)

    assert_shows(output, blocks(TUTORIAL, "text"))
    description = json.loads((clone / "docs/reference/openapi.json").read_text())
    response = description["paths"]["/rpc/my_places_near"]["post"]["responses"]["200"]
    schema = response["content"]["application/json"]["schema"]
    places, _ = json.JSONDecoder().raw_decode(output)
    validate(places, {**schema, "components": description["components"]})
    assert [*description["components"]["schemas"]["NearPlace"]["properties"]] == [*places[0]]
    for file in EDITED_TESTS:
        text = (clone / file).read_text()
        assert text.count("my_places_near") == 1, f"the tutorial's sed command misses {file}"
        compile(text, file, "exec")
