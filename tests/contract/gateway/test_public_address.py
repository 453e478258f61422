"""`saferoute check` examines a public address that a real nginx serves with TLS."""

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from ops.deployment.checklist.site import examine_site
from ops.servers.nginx import Certificate
from tests.support.certificates import write_certificate
from tests.support.nginx import running_gateway
from tests.support.ports import free_port

KEYS = """location = /.well-known/jwks.json { return 200 '{"keys": [{"kid": "ours"}]}'; }"""


@contextmanager
def site(days: int, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    with tempfile.TemporaryDirectory() as name:
        folder = write_certificate(Path(name), "localhost", days)
        folder.chmod(0o755)
        monkeypatch.setenv("SSL_CERT_FILE", str(folder / "fullchain.pem"))
        with running_gateway(
            [1],
            text=lambda gateway: gateway.render().replace("merge_slashes off;", KEYS),
            certificate=Certificate(folder / "fullchain.pem", folder / "privkey.pem"),
        ) as front:
            yield f"https://localhost:{front.gateway.port}"


@pytest.mark.parametrize(
    ("days", "key", "level", "said"),
    [
        (60, "ours", None, "in 60 days"),
        (5, "ours", None, "in 5 days"),
        (-1, "ours", "problem", "certificate has expired"),
        (60, "other", "problem", "is another Safe Route"),
    ],
)
def test_an_expiring_certificate_or_another_sites_keys_are_reported(
    monkeypatch: pytest.MonkeyPatch, days: int, key: str, level: str | None, said: str
) -> None:
    with site(days, monkeypatch) as url:
        found = list(examine_site(url, {key}))[-1]
    assert said in found.text
    assert getattr(found, "level", None) == level  # The database judges the days that are left.


def test_an_unreachable_address_is_a_problem() -> None:
    (found,) = examine_site(f"https://localhost:{free_port()}", {"ours"})
    assert (found.level, "does not answer" in found.text) == ("problem", True)
