"""Fixtures and files for the tests of `saferoute import layer`."""

import re

import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.layer_town import load_town


@pytest.fixture(scope="module")
def town(shared_database, tmp_path_factory):
    load_town(shared_database, tmp_path_factory.mktemp("map"))


@pytest.fixture
def run(town, shared_db):
    environment = owners_environment(shared_db)
    shared_db.execute("select ops.remove_layer(city, layer) from ops.layers; set timezone = 'UTC'")
    shared_db.commit()

    def run(*words, code=0):
        shared_db.commit()
        done = saferoute_here(*words, **environment)
        assert done.returncode == code, done.stderr
        return re.sub(r"\s+", " ", done.stdout + done.stderr)

    return run


def _quoted(field):
    return '"' + str(field).replace('"', '""') + '"'


def write_csv(path, header, rows, separator=","):
    lines = (separator.join(_quoted(field) for field in row) for row in rows)
    path.write_text("\n".join([header, *lines]) + "\n", encoding="utf-8")
    return path
