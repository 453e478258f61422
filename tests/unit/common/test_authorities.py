"""Outside servers are judged by the system's authorities, whichever Python runs the platform."""

import ssl
from contextlib import suppress
from pathlib import Path

import pytest

from common.system import authorities
from tests.support.certificates import write_certificate

HOST = "mail.example"


def shake_hands(folder: Path) -> str | None:
    """Connect in memory to a server with the certificate in `folder`. Return the TLS version."""
    serving = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    serving.load_cert_chain(folder / "fullchain.pem", folder / "privkey.pem")
    there, back = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = authorities.public_context().wrap_bio(back, there, server_hostname=HOST)
    server = serving.wrap_bio(there, back, server_side=True)
    for side in (client, server, client):
        with suppress(ssl.SSLWantReadError):
            side.do_handshake()
    return client.version()


def test_only_a_certificate_that_the_operator_has_added_is_trusted(tmp_path, monkeypatch) -> None:
    added, other = (write_certificate(tmp_path / name, HOST) for name in ("added", "other"))
    monkeypatch.setattr(authorities, "_DEBIAN_FILE", added / "fullchain.pem")
    monkeypatch.delenv("SSL_CERT_FILE", raising=False)
    assert shake_hands(added) == "TLSv1.3"
    with pytest.raises(ssl.SSLCertVerificationError):
        shake_hands(other)

    monkeypatch.setenv("SSL_CERT_FILE", str(other / "fullchain.pem"))
    assert shake_hands(other) == "TLSv1.3"
