"""The walker's phone, which calls the API over HTTP."""

from dataclasses import dataclass, field
from typing import Any

import httpx

from tests.fixtures.twilio import TOKEN
from tests.fixtures.webhooks import signature
from tests.life_cycle.calls import Call
from tests.life_cycle.walker import Walker
from tests.support.serving import bearer

PUBLIC_URL = "https://walks.example"


@dataclass(frozen=True)
class Manner:
    """A way to send a call of `/rpc`, which may make the API undo, repeat or reshape it."""

    headers: dict[str, str] = field(default_factory=dict)
    query: dict[str, str] = field(default_factory=dict)
    has_key: bool = False
    """Whether the call has an `Idempotency-Key`."""


_DRY_RUN = {"Prefer": "tx=rollback"}
MANNERS = {
    "plain": Manner(),
    "dry run": Manner(_DRY_RUN),
    "idempotency key": Manner(has_key=True),
    "dry run with a key": Manner(_DRY_RUN, has_key=True),
    "one object": Manner({"Accept": "application/vnd.pgrst.object+json"}),
    "csv": Manner({"Accept": "text/csv"}),
    "no rows allowed": Manner({"Prefer": "handling=strict, max-affected=0"}),
    "unknown time zone": Manner({"Prefer": "timezone=Nowhere/Land"}),
    "failing select": Manner(query={"select": "state::int"}),
    "impossible range": Manner({"Prefer": "count=exact", "Range": "5-9"}),
}


class Phone:
    """Sends calls with the walker's token."""

    def __init__(self, client: httpx.Client, walker: Walker) -> None:
        self.client, self.walker = client, walker
        self._token = self._lasting_token = bearer(sub=walker.user_id)

    def send(self, call: Call, arguments: dict[str, Any], manner: str = "plain") -> tuple[int, Any]:
        """Return the status and the body. A status of 500 or more fails the test."""
        if call.is_route:
            response = self._route(*call.name.split(), arguments)
        else:
            response = self._rpc(call.name, arguments, MANNERS[manner])
        if '"SR041"' in response.text and self._token is not self._lasting_token:
            # Assume the worst: the holder always has a session that has not ended.
            self._token = self._lasting_token
            return self.send(call, arguments, manner)
        assert response.status_code < 500, (call.name, arguments, manner, response.text)
        assert "PGRST202" not in response.text, f"calls.py has wrong arguments for {call.name}"
        is_json = "json" in response.headers.get("content-type", "") and response.content
        body = response.json() if is_json else response.text
        if response.is_success and not call.is_read(self.walker.town) and "dry" not in manner:
            self.walker.remember(body)
            if call.name == "api.start_journey":
                self.walker.walk = arguments["journey_id"]
            elif call.name in ("POST /auth/sign-in", "POST /auth/refresh"):
                self._token = {"Authorization": f"Bearer {body['access_token']}"}
        return response.status_code, body

    def _rpc(self, name: str, arguments: dict[str, Any], manner: Manner) -> httpx.Response:
        key = {"Idempotency-Key": self.walker.new_id()} if manner.has_key else {}
        return self.client.post(
            f"/rpc/{name.removeprefix('api.')}",
            json=self.walker.town.known(name, arguments),
            params=manner.query,
            headers={**self._token, **manner.headers, **key},
        )

    def _route(self, method: str, path: str, arguments: dict[str, Any]) -> httpx.Response:
        if path.startswith("/callbacks/"):
            signed = {"X-Twilio-Signature": signature(TOKEN, PUBLIC_URL + path, arguments)}
            return self.client.post(path, data=arguments, headers=signed)
        if path == "/track":
            return self.client.post(path, data=arguments)
        if "{" in path:
            path, arguments = path.format(**arguments), {}
        given = {"params" if method == "GET" else "json": arguments or None}
        return self.client.request(method, path, headers=self._token, **given)
