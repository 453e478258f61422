"""The settings of a server started with --public: its address and how it provides HTTPS."""

import ipaddress
import re
import socket
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from pathlib import Path
from urllib.parse import urlsplit

from ops.servers.nginx import Certificate, Gateway, is_usable_proxy
from ops.shared.errors import OperatorError

LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory"
URL = "SAFEROUTE_PUBLIC_URL"
_HTTPS = "SAFEROUTE_HTTPS"
_FOLDER = "SAFEROUTE_CERTIFICATE_FOLDER"
_PROXIES = "SAFEROUTE_FRONT_PROXIES"
_TLS_PROXIES = "SAFEROUTE_TLS_PROXIES"
"""The proxies in front of our own certificate. They are saved apart, because a server that has
changed from a proxy to a certificate still has its former proxies in SAFEROUTE_FRONT_PROXIES.
"""
_ACME_URL, _ACME_EMAIL, _ACME_CA = (f"SAFEROUTE_ACME_{name}" for name in ("URL", "EMAIL", "CA"))
_HOST = re.compile(r"(?!-)[a-z0-9-]{1,63}(?<!-)(\.(?!-)[a-z0-9-]{1,63}(?<!-))*")


class Https(StrEnum):
    """How HTTPS is provided: by an ACME certificate, the operator's certificate, or a proxy."""

    ACME = "acme"
    CERTIFICATE = "certificate"
    PROXY = "proxy"


@dataclass(frozen=True)
class Public:
    """A public server's URL and HTTPS configuration, as read from its settings file."""

    url: str
    https: Https
    certificate_folder: Path | None
    proxies: tuple[str, ...]
    acme_url: str
    acme_email: str | None
    acme_ca: str | None

    @property
    def host(self) -> str:
        """The host name in the public URL."""
        return urlsplit(self.url).hostname or ""

    @property
    def ports(self) -> dict[str, int]:
        """The ports on which nginx accepts public traffic, under the keys "HTTPS" and "HTTP"."""
        if self.https is Https.PROXY:
            return {}
        port = urlsplit(self.url).port or 443
        # ACME needs port 80 for its challenges, whatever port the site uses.
        has_http = port == 443 or self.https is Https.ACME
        return {"HTTPS": port, **({"HTTP": 80} if has_http else {})}

    def expose(self, gateway: Gateway) -> Gateway:
        """Return a copy of the loopback-only `gateway`, changed to serve public traffic."""
        if self.https is Https.PROXY:
            return replace(behind(gateway, self.proxies), public_scheme="https")
        tls, ports = gateway.data / "tls", self.ports
        return replace(
            gateway,
            listen=_all_interfaces(ports["HTTPS"]),
            plain=gateway.listen,
            proxies=self.proxies,
            redirect=_all_interfaces(ports["HTTP"]) if "HTTP" in ports else (),
            challenges=gateway.data / "challenges",
            certificate=Certificate(tls / "fullchain.pem", tls / "privkey.pem"),
        )


def behind(gateway: Gateway, proxies: tuple[str, ...]) -> Gateway:
    """Return a copy of `gateway` that trusts these proxies and listens where they can reach it."""
    networks = [ipaddress.ip_network(proxy) for proxy in proxies]
    is_local = all(each.is_loopback and each.version == 4 for each in networks)
    return replace(
        gateway,
        proxies=proxies,
        admits_only_proxies=True,
        listen=gateway.listen if is_local else _all_interfaces(gateway.port),
    )


def trusting(gateway: Gateway, listed: Iterable[str]) -> Gateway:
    """Return a copy of `gateway` that also trusts these entries of SAFEROUTE_TRUSTED_PROXIES.

    An unusable entry must not keep the platform from starting. `saferoute check` names it.
    """
    usable = [proxy for proxy in listed if is_usable_proxy(proxy)]
    return replace(gateway, proxies=tuple(dict.fromkeys((*gateway.proxies, *usable))))


def read(known: Mapping[str, str]) -> Public | None:
    """Parse a public server's settings. Return None if --public was never used."""
    if _HTTPS not in known:
        return None
    if known[_HTTPS] not in list(Https):
        raise OperatorError(f"{_HTTPS} is {known[_HTTPS]}, but must be one of {', '.join(Https)}.")
    is_plain = known[_HTTPS] == Https.PROXY
    proxies = known.get(_PROXIES, "127.0.0.1") if is_plain else known.get(_TLS_PROXIES, "")
    return Public(
        url=checked_url(known.get(URL, "")),
        https=Https(known[_HTTPS]),
        certificate_folder=Path(known[_FOLDER]) if _FOLDER in known else None,
        proxies=checked_proxies(proxies) if proxies or is_plain else (),
        acme_url=known.get(_ACME_URL, LETS_ENCRYPT),
        acme_email=known.get(_ACME_EMAIL),
        acme_ca=known.get(_ACME_CA),
    )


@dataclass(frozen=True)
class Options:
    """The HTTPS options of `stack up`. An omitted option keeps its saved setting."""

    url: str | None = None
    certificate_folder: Path | None = None
    proxies: str | None = None
    acme_url: str | None = None
    acme_email: str | None = None
    acme_ca: Path | None = None

    def __post_init__(self) -> None:
        """Refuse wrong options before anything is changed."""
        if self.url is not None:
            checked_url(self.url)
        if self.proxies is not None:
            checked_proxies(self.proxies)
        if len(self._sources()) > 1:
            raise OperatorError(
                "Use only one of --certificate and --acme-..., because each provides the "
                "certificate."
            )
        if self.acme_url is not None and not re.fullmatch(r"https://\S+", self.acme_url):
            raise OperatorError(
                f"--acme-url must be the URL of an ACME directory, such as {LETS_ENCRYPT}"
            )
        if self.acme_ca is not None and not self.acme_ca.is_file():
            raise OperatorError(f"{self.acme_ca} is not a file. Check --acme-ca.")

    def applied(self, known: Mapping[str, str]) -> dict[str, str]:
        """Return a copy of the saved settings (`known`), updated with these options."""
        if self.url is None and _HTTPS not in known:
            if self._sources() or self.proxies:
                raise OperatorError(
                    "These options need a public address. Add it, as in --public "
                    "https://walks.example"
                )
            return dict(known)
        https = next(iter(self._sources()), known.get(_HTTPS, Https.ACME))
        # A new list of the proxies in front of our certificate must not switch HTTPS off.
        if self.proxies and not self._sources() and not known.get(_TLS_PROXIES):
            https = Https.PROXY
        proxies_key = _PROXIES if https == Https.PROXY else _TLS_PROXIES
        given = {
            URL: self.url and checked_url(self.url),
            _HTTPS: https,
            _FOLDER: self.certificate_folder and self.certificate_folder.absolute(),
            proxies_key: self.proxies and ",".join(checked_proxies(self.proxies)),
            _ACME_URL: self.acme_url,
            _ACME_EMAIL: self.acme_email,
            _ACME_CA: self.acme_ca and self.acme_ca.absolute(),
        }
        return {**known, **{key: str(value) for key, value in given.items() if value}}

    def _sources(self) -> list[Https]:
        given = {
            Https.ACME: self.acme_url or self.acme_email or self.acme_ca,
            Https.CERTIFICATE: self.certificate_folder,
        }
        return [source for source, value in given.items() if value]


def checked_url(text: str) -> str:
    """Validate and normalize the public URL. Raise OperatorError with an example if it
    is invalid.
    """
    try:
        parts = urlsplit(text)
        host, port = (parts.hostname or "").encode("idna").decode(), parts.port
        is_bare = parts.path in ("", "/") and not (parts.query or parts.fragment)
        is_host = _HOST.fullmatch(host) and "@" not in parts.netloc and port not in (0, 80)
        if parts.scheme == "https" and is_bare and is_host:
            return f"https://{host}" + ("" if port in (None, 443) else f":{port}")
    except ValueError:
        pass
    raise OperatorError(
        f"{text!r} cannot be the public address. Write https:// and a domain, without a path, as "
        "in https://walks.example"
    )


def checked_proxies(text: str) -> tuple[str, ...]:
    """Validate the comma-separated IP addresses and networks of --behind-proxy, and return them."""
    try:
        networks = [ipaddress.ip_network(part.strip()) for part in text.split(",")]
    except ValueError as error:
        raise OperatorError(
            f"--behind-proxy takes IP addresses or networks, such as 10.0.0.0/24: {error}"
        ) from error
    if any(network.prefixlen == 0 for network in networks):
        raise OperatorError(
            "--behind-proxy cannot be every address, because any client could then forge its IP "
            "address. List only your proxies."
        )
    return tuple(str(each if each.num_addresses > 1 else each[0]) for each in networks)


def checked_address(text: str) -> str:
    """Validate the IPv4 address given to --listen, and return it."""
    try:
        return str(ipaddress.IPv4Address(text))
    except ValueError as error:
        raise OperatorError(f"--listen takes an IPv4 address, such as 0.0.0.0: {error}") from error


def _all_interfaces(port: int) -> tuple[str, ...]:
    try:
        with socket.socket(socket.AF_INET6) as probe:
            probe.bind(("::", 0))
    except OSError:  # This machine has no IPv6, so listen on IPv4 only.
        return (f"0.0.0.0:{port}",)
    return f"0.0.0.0:{port}", f"[::]:{port}"
