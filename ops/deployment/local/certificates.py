"""Install a public server's TLS certificate, which the operator supplies or certbot orders.

nginx reads a copy in its own folder. A new certificate is checked before it replaces that copy.
"""

import hashlib
import ipaddress
import os
import re
import shutil
import socket
import subprocess
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from common.system import edited_files
from ops.deployment.local.profile import Profile
from ops.deployment.local.public import Https, Public
from ops.servers import private
from ops.servers.ports import listens
from ops.shared.errors import OperatorError
from ops.shared.progress import step

FILES = ("fullchain.pem", "privkey.pem")


def provide(profile: Profile, *, renew: bool = False) -> None:
    """Install a valid certificate for nginx, and reload nginx if the certificate changed.

    With ACME, certbot runs only if there is no valid certificate or `renew` is true. It keeps an
    existing certificate that is not yet due for renewal.
    """
    site, wanted = profile.public, profile.gateway.certificate
    if site is None or wanted is None:
        return
    if site.https is Https.ACME:
        chain, key = _order_certificate(profile, site, renew=renew)
    else:
        # Prefer systemd's credentials folder if there is one. The daily renewal unit cannot read
        # the operator's certificate folder, so systemd copies the certificate and key there.
        folder = os.environ.get("CREDENTIALS_DIRECTORY") or site.certificate_folder
        chain, key = read(Path(folder or ""), site.host)
    wanted.chain.parent.mkdir(parents=True, exist_ok=True)
    changed = [
        private.write(path, text, "www-data")
        for path, text in ((wanted.key, key), (wanted.chain, chain))
    ]
    supervisor = profile.supervisor
    if any(changed) and supervisor.runs and supervisor.process("gateway").runs:
        supervisor.signal_process("gateway", "HUP")


def read(folder: Path, host: str) -> tuple[str, str]:
    """Return the certificate chain and the private key in `folder`, as PEM text.

    Raise OperatorError if they are unreadable, do not match, are not for `host`, or are outside
    their validity period.
    """
    chain_file, key_file = (folder / name for name in FILES)
    try:
        chain, key = edited_files.read_text(chain_file), edited_files.read_text(key_file)
        leaf = x509.load_pem_x509_certificates(chain.encode())[0]
        public_key = load_pem_private_key(key.encode(), None).public_key()
    except OSError as error:
        raise OperatorError(
            f"The certificate file {error.filename} cannot be read: {error.strerror}. Check "
            "--certificate."
        ) from error
    except (ValueError, TypeError) as error:
        raise OperatorError(
            f"The certificate folder {folder} must hold {' and '.join(FILES)} in PEM format, and "
            "the key must have no password."
        ) from error
    now, names = datetime.now(UTC), _names(leaf)
    if leaf.not_valid_after_utc < now:
        raise OperatorError(
            f"The certificate {chain_file} expired on {leaf.not_valid_after_utc:%Y-%m-%d}. Renew "
            "it."
        )
    if leaf.not_valid_before_utc > now:
        raise OperatorError(
            f"The certificate {chain_file} is not valid before "
            f"{leaf.not_valid_before_utc:%Y-%m-%d %H:%M} UTC. Check this machine's clock."
        )
    if not {host, f"*.{host.partition('.')[2]}"} & set(names):
        raise OperatorError(
            f"The certificate {chain_file} is for {', '.join(names) or 'no name'}, not for "
            f"{host}. Check --certificate and --public."
        )
    if public_key != leaf.public_key():
        raise OperatorError(
            f"{key_file} is not the key of {chain_file}. Copy both files of the same certificate."
        )
    return chain, key


def _names(leaf: x509.Certificate) -> list[str]:
    try:
        names = leaf.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return []
    return [str(name.value).lower() for name in names]


def _order_certificate(profile: Profile, site: Public, *, renew: bool) -> tuple[str, str]:
    home = profile.servers / "acme"
    # Include a hash of the ACME URL in the certificate's name, so that a certificate from a staging
    # authority is not reused after switching to the production authority.
    name = f"{site.host}-{hashlib.sha256(site.acme_url.encode()).hexdigest()[:8]}"
    live = home / "live" / name
    if not renew:
        with suppress(OperatorError):
            return read(live, site.host)
    addresses = _resolve(site.host)
    if shutil.which("certbot") is None:
        raise OperatorError(
            "certbot is not installed. Run `deploy/local/packages.sh server` to install it."
        )
    challenges = profile.gateway.challenges
    assert challenges is not None
    challenges.mkdir(parents=True, exist_ok=True)
    command = [
        *("certbot", "certonly", "--non-interactive", "--agree-tos", "--keep-until-expiring"),
        *(f"--server={site.acme_url}", f"--domain={site.host}", f"--cert-name={name}"),
        *(f"--config-dir={home}", f"--work-dir={home}/work", f"--logs-dir={home}/logs"),
        "--max-log-backups=30",
        f"--email={site.acme_email}" if site.acme_email else "--register-unsafely-without-email",
        # If nginx is not running yet, certbot serves the challenge on port 80 itself.
        *(("--webroot", "-w", str(challenges)) if listens("127.0.0.1", 80) else ("--standalone",)),
    ]
    trust = {"REQUESTS_CA_BUNDLE": site.acme_ca} if site.acme_ca else {}
    with step(f"Requesting a certificate for {site.host}"):
        done = subprocess.run(
            command, capture_output=True, text=True, check=False, cwd="/", env=os.environ | trust
        )
        if done.returncode:
            raise OperatorError(_why_refused(site, addresses, done))
    return read(live, site.host)


def _resolve(host: str) -> list[str]:
    with suppress(ValueError):
        ipaddress.ip_address(host)
        raise OperatorError(
            f"An automatic certificate needs a domain, not the address {host}. Give --public a "
            "domain, or use --certificate."
        )
    try:
        return sorted({str(entry[4][0]) for entry in socket.getaddrinfo(host, 80)})
    except OSError as error:
        raise OperatorError(
            f"{host} has no address in the DNS. Point its A or AAAA record at this machine."
        ) from error


def _why_refused(site: Public, addresses: list[str], done: subprocess.CompletedProcess[str]) -> str:
    if detail := re.search(r"^ *Detail: (.*)$", done.stdout, re.MULTILINE):
        # The authority's HTTP challenge failed, so show the addresses that the domain points to. We
        # cannot verify them beforehand, because a machine behind NAT does not know its public
        # address.
        return (
            f"{site.host} points to {', '.join(addresses)}, but the certificate authority did not "
            "reach this machine there on port 80. Check the DNS record and the firewall. "
            f"({detail[1]})"
        )
    noise = ("Saving debug log", "Ask for help", "An unexpected error")
    lines = [line for line in done.stderr.splitlines() if line and not line.startswith(noise)]
    return (
        f"The certificate authority {site.acme_url} issued no certificate for {site.host}: "
        f"{' '.join(lines)[:300]}"
    )
