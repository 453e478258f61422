"""`saferoute check` reads the certificates that the running servers have loaded."""

import re

from common.settings import Settings
from ops.deployment.checklist import certificates
from ops.deployment.ha.certificates import authority
from tests.support.ports import free_port
from tests.support.waiting import wait_for


def findings(town, redis_port: int, **more: object) -> list[str]:
    more = more or {"tls_ca": town.authority}
    redis = f"127.0.0.1:{redis_port}"
    values = Settings(_env_file=None, database_hosts=town.address, redis_hosts=redis, **more)
    return [f"{each.text} {getattr(each, 'remedy', '')}" for each in certificates.inner(values)]


def test_a_server_with_an_old_certificate_is_named_although_the_files_are_new(town, nodes) -> None:
    port = nodes.nodes[0].port
    healthy = findings(town, port)
    assert "in 365 days" in healthy[0]
    town.show(town.bad["certificate has expired"])
    try:
        said = f"the certificate of PostgreSQL at {town.address} expired on"
        wait_for(lambda: findings(town, port)[0].startswith(said), said)
    finally:
        town.show(town.good)
        wait_for(lambda: findings(town, port) == healthy, "the good certificate")


def test_a_providers_servers_are_checked_with_their_authority(town, nodes) -> None:
    port = nodes.nodes[0].port
    url = f"rediss://127.0.0.1:{port}?ssl_ca_certs={town.authority}"
    own = {"database_sslmode": "verify-full", "database_ca": town.authority, "redis_url": url}
    said = " ".join(findings(town, port, **own))
    assert set(re.findall(r"(the (?:authority|certificate) .*?) at ", said)) == {
        f"{issuer}the certificate of {program}"
        for issuer in ("", "the authority CN=Safe Route cluster of ")
        for program in ("PostgreSQL", "Redis")
    }


def test_a_server_that_does_not_answer_is_named(town) -> None:
    assert "cannot read the certificate of Redis" in findings(town, free_port())[-1]


def test_an_api_process_tells_what_it_has_loaded(town, api) -> None:
    assert certificates.loaded("api-1", f"{api.admin}/ready") == {
        "the certificate of api-1": town.good.content.not_valid_after_utc,
        "the authority of api-1": authority(town.good.folder).content.not_valid_after_utc,
    }
