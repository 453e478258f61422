"""Create a cluster's private certificate authority, and a TLS certificate for each host.

The authority's key stays on the operator's machine. Each certificate is valid for both server and
client authentication, because etcd, Redis and nginx also present their certificates when they
connect as clients.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from ops.shared.errors import OperatorError

AUTHORITY_DAYS = 3650
DAYS = 365
RENEW_DAYS = 30
"""A host's certificate is renewed when it has fewer days left than this."""
_AUTHORITY = "ca"
# Certificates are backdated by this much, so that hosts with slow clocks accept them.
_EARLIER = timedelta(hours=1)


@dataclass(frozen=True)
class Certificate:
    """A certificate `<name>.crt` and its key `<name>.key`."""

    folder: Path
    name: str

    @property
    def path(self) -> Path:
        """The certificate's PEM file."""
        return self.folder / f"{self.name}.crt"

    @property
    def key_path(self) -> Path:
        """The key's unencrypted PEM file, readable only by its owner."""
        return self.folder / f"{self.name}.key"

    @property
    def exists(self) -> bool:
        """Whether both files exist."""
        return self.path.exists() and self.key_path.exists()

    @property
    def content(self) -> x509.Certificate:
        """The parsed certificate. Raises OperatorError if the file is damaged."""
        try:
            return x509.load_pem_x509_certificate(self.path.read_bytes())
        except (OSError, ValueError) as error:
            raise OperatorError(
                f"{self.path} is not a certificate. Remove it, and run the command again to issue "
                "a new one."
            ) from error

    @property
    def key(self) -> ec.EllipticCurvePrivateKey:
        """The parsed key. Raises OperatorError if the file is damaged."""
        try:
            found = serialization.load_pem_private_key(self.key_path.read_bytes(), None)
            assert isinstance(found, ec.EllipticCurvePrivateKey)
        except (OSError, ValueError, TypeError, AssertionError) as error:
            raise OperatorError(
                f"{self.key_path} is not a key that saferoute generated. Remove it, and run the "
                "command again."
            ) from error
        return found

    @property
    def days_left(self) -> int:
        """Days until the certificate expires; negative if it has expired."""
        return (self.content.not_valid_after_utc - datetime.now(UTC)).days


def authority(folder: Path) -> Certificate:
    """Return the certificate authority in this folder. Its files may not exist yet."""
    return Certificate(folder, _AUTHORITY)


def make(folder: Path, hosts: Mapping[str, Collection[str]]) -> list[str]:
    """Create or renew the certificate authority, and issue the hosts' certificates.

    `hosts` maps each host to the names and addresses by which others reach it. An existing
    certificate is kept if this authority signed it, it has exactly those names, and it is valid for
    at least RENEW_DAYS more days. Return the names of the hosts that got a new certificate, after
    that of the authority if it was renewed.
    """
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o700)
    issuer = authority(folder)
    renewed = []
    if not issuer.exists:
        _make_authority(issuer, ec.generate_private_key(ec.SECP256R1()))
    # Renew it before the hosts' certificates, which cannot outlast it. It keeps its key, so that
    # hosts with the old and with the new files trust each other.
    elif issuer.days_left < 2 * RENEW_DAYS:
        _make_authority(issuer, issuer.key)
        renewed.append(issuer.name)
    due = [name for name in hosts if not _is_valid(Certificate(folder, name), issuer, hosts[name])]
    for name in due:
        _make_host(Certificate(folder, name), issuer, hosts[name])
    return renewed + due


def _is_valid(found: Certificate, issuer: Certificate, names: Collection[str]) -> bool:
    if not found.exists or found.days_left < RENEW_DAYS:
        return False
    try:
        found.content.verify_directly_issued_by(issuer.content)
    except InvalidSignature, ValueError, TypeError:
        return False
    known = found.content.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    is_its_key = found.key.public_key() == found.content.public_key()
    return is_its_key and list(known) == _general_names(names)


def _make_authority(found: Certificate, key: ec.EllipticCurvePrivateKey) -> None:
    name = _subject("Safe Route cluster")
    builder = (
        _builder(AUTHORITY_DAYS, key)
        .subject_name(name)
        .issuer_name(name)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(_usage(signs_certificates=True), critical=True)
    )
    _store(found, key, builder.sign(key, hashes.SHA256()))


def _make_host(found: Certificate, issuer: Certificate, names: Collection[str]) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    of_issuer = x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer.key.public_key())
    both = [ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH]
    builder = (
        _builder(min(DAYS, issuer.days_left), key)
        .subject_name(_subject(found.name))
        .issuer_name(issuer.content.subject)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(_usage(signs_certificates=False), critical=True)
        .add_extension(x509.ExtendedKeyUsage(both), critical=False)
        .add_extension(x509.SubjectAlternativeName(_general_names(names)), critical=False)
        .add_extension(of_issuer, critical=False)
    )
    _store(found, key, builder.sign(issuer.key, hashes.SHA256()))


def _builder(days: int, key: ec.EllipticCurvePrivateKey) -> x509.CertificateBuilder:
    now = datetime.now(UTC)
    identifier = x509.SubjectKeyIdentifier.from_public_key(key.public_key())
    return (
        x509.CertificateBuilder()
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - _EARLIER)
        .not_valid_after(now + timedelta(days=days))
        .public_key(key.public_key())
        .add_extension(identifier, critical=False)
    )


def _subject(name: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, name)])


def _usage(*, signs_certificates: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=True,
        key_cert_sign=signs_certificates,
        crl_sign=signs_certificates,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )


def _general_names(names: Collection[str]) -> list[x509.GeneralName]:
    return [_general_name(name) for name in names]


def _general_name(name: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ip_address(name))
    except ValueError:
        return x509.DNSName(name)


def _store(
    found: Certificate, key: ec.EllipticCurvePrivateKey, certificate: x509.Certificate
) -> None:
    """Write the key file and then the certificate file.

    Each file is replaced atomically, but the pair is not, so a reader may briefly see a new key
    with the old certificate.
    """
    secret = key.private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    )
    public = certificate.public_bytes(serialization.Encoding.PEM)
    for path, content, mode in ((found.key_path, secret, 0o600), (found.path, public, 0o644)):
        draft = path.with_name(f"{path.name}.draft")
        draft.unlink(missing_ok=True)
        draft.touch(mode=mode)
        draft.write_bytes(content)
        draft.replace(path)
