"""Calls of the API's functions, with their tokens, keys and retries."""

from collections.abc import Mapping
from functools import partial
from typing import Any, TypedDict, Unpack
from urllib.parse import quote
from uuid import uuid4

from saferoute_client.auth import Auth, Caller
from saferoute_client.errors import SafeRouteError
from saferoute_client.transport import RETRIES, Http, retrying

SOS = "raise_sos"
EMERGENCY_CALLS = (SOS, "record_alert_points")
"""They are sent with the token at hand, even if it has expired or its session has ended."""
ALL_CLEARS = ("cancel_sos", "resolve_alert", "end_all_alerts")
"""The calls by which a walker ends an alert."""


class CallOptions(TypedDict, total=False):
    """The keyword arguments of `call`."""

    idempotency_key: str | None
    """Replaces the key that the client makes, so that you can repeat the call yourself."""
    retries: int
    """How often a passing failure is retried. The default is 2."""
    token: str | None
    """Replaces the person's token for this call. None sends no token."""


def key_for(name: str, given: Mapping[str, Any]) -> str | None:
    """Return a key. Positions and an SOS with an id need none, and are stored faster without."""
    has_positions = name.startswith("record_") and "points" in given
    return None if has_positions or (name == SOS and given.get("alert_id")) else str(uuid4())


class Calls:
    """Sends the calls of one client."""

    def __init__(self, http: Http, auth: Auth) -> None:
        self._http = http
        self._auth = auth
        self._presses = 0

    async def call(
        self,
        name: str,
        given: Mapping[str, Any],
        person: str | None = None,
        **options: Unpack[CallOptions],
    ) -> Any:
        """Call a function for `person`, or else for whoever is present. Raises SafeRouteError."""
        self._presses += name == SOS
        presses, caller = self._presses, Caller(person)

        async def send(key: str | None, token: str | None) -> Any:
            # If no attempt has arrived, no key can keep an all-clear from ending a newer SOS.
            if name in ALL_CLEARS and presses != self._presses and given.get("news") is None:
                raise SafeRouteError(
                    409, "", "The all-clear was dropped, because an SOS has followed it."
                )
            return await self._http.send(
                f"/rpc/{quote(name, safe='')}", given, token=token, key=key
            )

        async def attempt(key: str | None) -> Any:
            if "token" in options:
                return await send(key, options["token"])
            return await self._auth.authorized(
                partial(send, key), is_sos=name in EMERGENCY_CALLS, caller=caller
            )

        own_key, retries = options.get("idempotency_key"), options.get("retries", RETRIES)
        try:
            return await retrying(partial(attempt, own_key or key_for(name, given)), retries)
        except SafeRouteError as error:
            if error.code != "SR081" or own_key:
                raise
        # The server keeps no keys for a caller without an id, so such a write gets one attempt.
        return await attempt(None)
