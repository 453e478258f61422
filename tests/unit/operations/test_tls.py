"""Validation of a process's TLS files, and the creation of a cluster's certificates."""

import ssl
from datetime import timedelta
from pathlib import Path

import pytest
from cryptography import x509
from pydantic import ValidationError

from common.security import tls
from common.settings import Settings
from ops.deployment.ha import certificates
from ops.deployment.ha.certificates import Certificate
from ops.shared.errors import OperatorError

NAMES = {"a": ["10.77.0.11", "a"], "b": ["10.77.0.12", "b"]}


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    certificates.make(tmp_path, NAMES)
    return tmp_path


def given(**paths: Path | str) -> Settings:
    """Return settings that name only these files."""
    return Settings(_env_file=None, **paths)


def identity(folder: Path, name: str = "a", key: str = "a") -> Settings:
    return given(
        tls_ca=folder / "ca.crt",
        tls_certificate=folder / f"{name}.crt",
        tls_key=folder / f"{key}.key",
    )


def expire(folder: Path, names: dict[str, list[str]]) -> None:
    """Create certificates that have already expired."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(certificates, "DAYS", -1)
        patch.setattr(certificates, "_EARLIER", timedelta(days=2))
        certificates.make(folder, names)


def test_without_tls_files_connections_are_unencrypted() -> None:
    plain = given()
    assert (tls.trust(plain), tls.identity(plain)) == (None, None)
    assert "ssl" not in plain.conninfo("somebody", None)


def test_servers_are_verified_if_a_certificate_authority_is_configured(folder: Path) -> None:
    known = given(tls_ca=folder / "ca.crt")
    context = tls.trust(known)
    assert context is not None
    assert (context.verify_mode, context.check_hostname) == (ssl.CERT_REQUIRED, True)
    assert context.minimum_version == ssl.TLSVersion.TLSv1_2
    assert len(context.get_ca_certs()) == 1  # The system's certificate authorities are not trusted.
    assert f"sslmode='verify-full' sslrootcert='{folder}/ca.crt'" in known.owner_conninfo


def test_a_tls_server_requires_a_client_certificate(folder: Path) -> None:
    context = tls.identity(identity(folder))
    assert context is not None
    assert context.verify_mode == ssl.CERT_REQUIRED
    assert context.minimum_version == ssl.TLSVersion.TLSv1_2


def test_an_unusable_file_gives_a_one_line_error(folder: Path, capfd) -> None:
    expire(folder, {"old": ["10.77.0.11"]})
    (folder / "empty.crt").touch()
    locked = "-----BEGIN ENCRYPTED PRIVATE KEY-----\nMAA=\n-----END ENCRYPTED PRIVATE KEY-----\n"
    (folder / "locked.key").write_text(locked)
    wrong = {
        "SAFEROUTE_TLS_CA: /nowhere/ca.crt cannot be read (No such file or directory)": given(
            tls_ca="/nowhere/ca.crt"
        ),
        f"SAFEROUTE_TLS_CA: {folder} cannot be read (Is a directory)": given(tls_ca=folder),
        f"SAFEROUTE_TLS_CA: {folder}/a.key is not a certificate in PEM format": given(
            tls_ca=folder / "a.key"
        ),
        f"SAFEROUTE_TLS_CA: {folder}/empty.crt is not a certificate in PEM format": given(
            tls_ca=folder / "empty.crt"
        ),
        f"SAFEROUTE_TLS_CERTIFICATE: {folder}/old.crt expired on": identity(folder, "old", "old"),
        f"SAFEROUTE_TLS_KEY: {folder}/b.key is not the key of {folder}/a.crt": identity(
            folder, "a", "b"
        ),
        f"SAFEROUTE_TLS_KEY: {folder}/c.key cannot be read": identity(folder, "a", "c"),
        f"SAFEROUTE_TLS_KEY: {folder}/locked.key": identity(folder, "a", "locked"),
        "only partly configured": given(tls_certificate=folder / "a.crt", tls_key=folder / "a.key"),
    }
    for line, settings in wrong.items():
        with pytest.raises(SystemExit) as ended:
            tls.check(settings)
        (said,) = capfd.readouterr().err.splitlines()
        assert ended.value.code == 2
        assert line in said


def test_an_unencrypted_broker_url_is_refused_if_tls_is_configured(folder: Path) -> None:
    with pytest.raises(ValidationError, match="rediss://"):
        given(tls_ca=folder / "ca.crt", broker_url="redis://:secret@127.0.0.1:6379/0")


def test_valid_certificates_are_not_renewed(folder: Path) -> None:
    assert certificates.make(folder, NAMES) == []
    found = Certificate(folder, "a")
    named = found.content.extensions.get_extension_for_class(x509.SubjectAlternativeName)
    assert [str(name.value) for name in named.value] == NAMES["a"]
    assert found.days_left == certificates.DAYS - 1
    assert found.key_path.stat().st_mode & 0o777 == 0o600
    assert folder.stat().st_mode & 0o777 == 0o700


def test_a_certificate_is_renewed_if_its_names_change_it_expires_soon_or_its_key_is_wrong(
    folder: Path,
) -> None:
    assert certificates.make(folder, {**NAMES, "b": ["10.77.0.99"]}) == ["b"]
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(certificates, "DAYS", certificates.RENEW_DAYS - 1)
        certificates.make(folder, {"c": ["c"]})
    assert certificates.make(folder, {"c": ["c"]}) == ["c"]
    Certificate(folder, "a").key_path.write_bytes(Certificate(folder, "c").key_path.read_bytes())
    assert certificates.make(folder, NAMES) == ["a", "b"]
    assert certificates.make(folder, NAMES) == []


def test_a_new_authority_renews_all_certificates(folder: Path) -> None:
    for path in (certificates.authority(folder).path, certificates.authority(folder).key_path):
        path.unlink()
    assert certificates.make(folder, NAMES) == ["a", "b"]


def test_a_damaged_certificate_is_reported(folder: Path) -> None:
    Certificate(folder, "a").path.write_text("nonsense")
    with pytest.raises(OperatorError, match=r"a\.crt is not a certificate\. Remove it"):
        certificates.make(folder, NAMES)
