"""Tests a load-balanced address that leads to several database servers.

`install` refuses such an address, and the API returns correct results even if it is given one.
"""

import asyncio
import contextlib

from api.database.server import Server
from api.database.states import ServerUnavailableError
from common.settings import Settings
from ops.deployment.install import addresses
from tests.support.balancer import balancer
from tests.support.postgres import wait_for_replay


def settings_for(primary, *ports, **others):
    hosts = ",".join(f"127.0.0.1:{port}" for port in ports)
    return Settings(database_hosts=hosts, admin_password=primary.password, **others)


def test_install_needs_the_primarys_address_and_refuses_a_load_balanced_one(
    primary, standby, tmp_path
):
    def problems(*ports):
        found = addresses.check(settings_for(primary, *ports))
        return " ".join(each.text for each in found if each.level == "problem")

    assert problems(standby.port, primary.port) == ""
    assert "add the address of the primary" in problems(standby.port)
    with balancer(tmp_path, [standby.port, primary.port]) as endpoint:
        assert "leads to several servers" in problems(primary.port, endpoint)


async def test_behind_a_load_balancer_the_api_reads_only_from_the_server_that_it_monitors(
    primary, standby, db, tmp_path, caplog
):
    primary.let_in("authenticator")
    wait_for_replay(primary, standby)
    with balancer(tmp_path, [standby.port, primary.port]) as endpoint:
        login = {"database": db.info.dbname, "authenticator_password": primary.password}
        settings = settings_for(primary, endpoint, **login)
        server = Server(settings.hosts[0], settings, lambda: None, lambda: None)
        while server.state == "gone":
            await server.poll()
        question = "select pg_is_in_recovery(), pg_sleep(0.05)"
        # Each concurrent call opens its own connection, which may lead to either server.
        calls = [server.run(question, [], 60, False) for _ in range(6)]
        answers = []
        for call in asyncio.as_completed(calls):
            # A call that reaches the wrong server fails. The API would retry it elsewhere.
            with contextlib.suppress(ServerUnavailableError):
                answers.append((await call)[0][0])
        assert set(answers) == {server.state == "standby"}
        server.close()
    assert caplog.text.count("leads to several servers") == 1
