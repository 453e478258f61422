"""Tests the error of a service whose port is in use."""

import os
import socket

import pytest

from tests.support.forked import Forked, main_of
from tests.support.ports import free_port


@pytest.mark.parametrize(
    ("module", "name"), [("api", "API"), ("api", "ADMIN"), ("api.live", "LIVE")]
)
def test_the_error_names_the_port_and_its_setting(module, name, tmp_path):
    ports = {f"SAFEROUTE_{each}_PORT": str(free_port()) for each in ("API", "LIVE", "ADMIN")}
    port, log = ports[f"SAFEROUTE_{name}_PORT"], tmp_path / "log"
    environment = ports | {"SAFEROUTE_ENV_FILE": os.devnull}
    with socket.create_server(("127.0.0.1", int(port))):
        assert Forked(main_of(module), module, environment=environment, stderr=log).wait() == 3
    assert f"Cannot listen on 127.0.0.1:{port}: Address already in use" in log.read_text()
    assert f"SAFEROUTE_{name}_PORT" in log.read_text()
