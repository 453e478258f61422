"""A fixture for the local installation (`saferoute stack`) that these tests share. It uses a
temporary folder and free ports.
"""

from collections.abc import Iterator

import pytest

from tests.support.small_map import GRID, write_map
from tests.support.stack import Stack, four_ports


@pytest.fixture(scope="package")
def stack(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    folder = tmp_path_factory.mktemp("stack")
    stack = Stack(folder / "state", four_ports())
    try:
        answer = stack.up("--osm", write_map(folder / "gridtown.osm.pbf", GRID))
        assert "gridtown" in answer
        assert "curl" in answer
        assert stack.playground in answer.splitlines()[-1]
        yield stack
    finally:
        stack.run("clean", "--yes")
