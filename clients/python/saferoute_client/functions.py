"""The method `call`. functions.pyi gives it a signature for each function of the API."""

from collections.abc import Mapping
from typing import Any, Unpack

from saferoute_client.calls import CallOptions, Calls


class Functions:
    """The base class of `SafeRoute`."""

    _calls: Calls

    async def call(
        self, name: str, given: Mapping[str, Any] | None = None, **options: Unpack[CallOptions]
    ) -> Any:
        """Call a function now, as `call("safe_routes", {...})`. Raises SafeRouteError."""
        self._resume()
        return await self._calls.call(name, given or {}, **options)

    def _resume(self) -> None:
        """Send what an earlier run has left, for a program that does not use `async with`."""
