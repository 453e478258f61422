import pytest

from tests.evenings.family import Family
from tests.evenings.server import server_on


@pytest.fixture(scope="module")
def server(primary, renew_template):
    with server_on(primary, "evenings", renew_template().template_dbname) as running:
        yield running


@pytest.fixture
def family(server):
    return Family(server)
