"""A client for Patroni's REST API."""

import ssl
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from ops.servers.identity import NOBODY, Identity
from ops.shared.errors import OperatorError

if TYPE_CHECKING:  # Every command imports this module, but few of them call Patroni.
    import httpx

_TIMEOUT_S = 5
_SWITCHOVER_S = 60


@dataclass(frozen=True)
class Member:
    """One PostgreSQL server as Patroni sees it."""

    name: str
    role: str
    """The member's role in Patroni: `leader`, `sync_standby`, `quorum_standby` or `replica`."""
    state: str
    """The member's state in Patroni. A healthy primary is `running`, and a healthy standby is
    `streaming`.
    """
    host: str
    port: int
    timeline: int | None
    lag: int | None
    """Replication lag in bytes of WAL, or None if it is unknown."""
    tags: dict[str, Any]
    api: str
    """The member's REST API, as host:port."""

    @property
    def is_primary(self) -> bool:
        """Whether the member is the leader and is running."""
        return self.role == "leader" and self.state == "running"

    @property
    def may_take_over(self) -> bool:
        """Whether the member is a synchronous standby, which Patroni requires for a switchover.

        A standby that has just rejoined may need up to `loop_wait` seconds to become synchronous.
        """
        return self.state == "streaming" and self.role in ("quorum_standby", "sync_standby")


@dataclass(frozen=True)
class Patroni:
    """A Patroni REST client. It sends each request to the first member that responds."""

    addresses: Sequence[str]
    """The members' REST APIs, as host:port."""
    password: str | None = None
    identity: Identity | None = None
    """If set, requests use TLS with this client certificate."""

    @cached_property
    def _verify(self) -> ssl.SSLContext:
        return NOBODY if self.identity is None else self.identity.context()

    def members(self) -> list[Member]:
        """Return all members of the cluster, or an empty list if no Patroni responds."""
        return [_member(entry) for entry in self._read("/cluster").get("members", [])]

    def configuration(self) -> dict[str, Any]:
        """Return the cluster's dynamic configuration, which is empty if no Patroni responds."""
        return self._read("/config")

    @cached_property
    def _order(self) -> list[str]:
        """The addresses, with the last one that answered first. A silent host costs 5 s a call."""
        return list(self.addresses)

    def _read(self, path: str) -> dict[str, Any]:
        return next((dict(answer.json()) for _, answer in self._answers(path)), {})

    def _answers(self, path: str) -> Iterator[tuple[str, httpx.Response]]:
        """Ask one member after the other, and yield each address that answers with its response."""
        import httpx

        for address in list(self._order):
            try:
                answer = self._request("GET", address, path, _TIMEOUT_S)
            except httpx.HTTPError:
                continue
            if answer.status_code == 200:
                self._order.sort(key=address.__ne__)
                yield address, answer

    def primary(self) -> Member | None:
        """Return the running leader, or None."""
        return next((member for member in self.members() if member.is_primary), None)

    def configure(self, settings: dict[str, Any]) -> None:
        """Update the cluster's dynamic configuration."""
        self._send_change("PATCH", "/config", settings, _TIMEOUT_S)

    def switch_over(self, leader: str, candidate: str | None = None) -> str:
        """Hand the primary role from `leader` to `candidate`, and return Patroni's response text.

        If `candidate` is None, Patroni chooses the new primary.
        """
        wanted = {"leader": leader} | ({"candidate": candidate} if candidate else {})
        return self._send_change("POST", "/switchover", wanted, _SWITCHOVER_S)

    def reinitialize(self, member: Member) -> str:
        """Make a standby delete its data and clone the primary. Return without waiting."""
        alone = replace(self, addresses=[member.api])
        return alone._send_change("POST", "/reinitialize", {"force": True}, _TIMEOUT_S)

    def _send_change(self, method: str, path: str, body: dict[str, Any], timeout: float) -> str:
        import httpx

        said = (
            "Patroni, the failover manager, answers on no host. Check `saferoute status` on the "
            "hosts."
        )
        # A change that was sent must not be repeated. So send it only to a member that has just
        # answered, because a frozen one accepts the connection too.
        for address, _ in self._answers("/cluster"):
            try:
                answer = self._request(method, address, path, timeout, body)
            except httpx.ConnectError, httpx.ConnectTimeout:
                continue
            except httpx.HTTPError as error:
                raise OperatorError(
                    f"The request to Patroni at {address} failed: {error}. Check `saferoute "
                    "replicas status` before you try again."
                ) from error
            if answer.is_success:
                return answer.text
            said = (
                f"Patroni at {address} refused the change: "
                f"{answer.text.strip() or answer.status_code}"
            )
            break
        raise OperatorError(said)

    def _request(
        self, method: str, address: str, path: str, timeout: float, body: object = None
    ) -> httpx.Response:
        import httpx

        known = ("patroni", self.password) if self.password else None
        scheme = "https" if self.identity else "http"
        return httpx.request(
            method,
            f"{scheme}://{address}{path}",
            json=body,
            auth=known,
            timeout=httpx.Timeout(timeout, connect=_TIMEOUT_S),
            verify=self._verify,
        )


def _member(entry: dict[str, Any]) -> Member:
    lag = entry.get("lag")
    return Member(
        name=entry["name"],
        role=entry["role"],
        state=entry["state"],
        host=entry.get("host", ""),
        port=entry.get("port", 0),
        timeline=entry.get("timeline"),
        lag=lag if isinstance(lag, int) else None,
        tags=entry.get("tags", {}),
        api=urlsplit(entry.get("api_url", "")).netloc,
    )
