"""`saferoute check` asks who would learn that a public server has died."""

from typing import Any

import pytest

from common.settings import Settings
from ops.deployment.checklist.monitoring import monitoring

HEARTBEAT = {"heartbeat_url": "https://monitor.example/ping/1"}
OPERATOR = {"operator_email": "ops@example.org"}
MAIL = {"smtp_url": "smtp://127.0.0.1:25"}


@pytest.mark.parametrize(
    ("given", "levels"),
    [
        ({}, ["problem", "warning"]),
        (OPERATOR | MAIL, ["problem"]),
        (HEARTBEAT, ["ok", "warning"]),
        (HEARTBEAT | OPERATOR, ["ok", "warning"]),
        (HEARTBEAT | OPERATOR | MAIL, ["ok"]),
        ({"own_monitoring": True}, ["ok"]),
        ({"public_url": "http://127.0.0.1:18000"}, []),
    ],
)
def test_a_public_server_must_be_watched(given: dict[str, Any], levels: list[str]) -> None:
    values = Settings(**{"public_url": "https://walks.example"} | given)
    assert [level for level, *_ in monitoring(values)] == levels
