"""The shortest app that works: it sends no key, no time, no count and no setting."""

from typing import Any

from tests.evenings.server import Server

DEFAULT_GRACE_S = 300
_ENTERED = {
    *("code", "cancel_code", "duress_code", "current_code", "message", "silent", "arrived"),
    *("lon", "lat", "to_lon", "to_lat", "route", "radius_m", "channel", "address"),
}
"""The optional arguments that only she or her phone can know."""
_REQUIRED = """
select proargnames[:pronargs - pronargdefaults], needs_key is true
from pg_proc left join core.endpoints on endpoint = proname
where pronamespace = 'api'::regnamespace and proname = %s
"""


def call(server: Server, function: str, caller: tuple[str, ...], arguments: dict[str, Any]) -> Any:
    """Make a call as the API does for such an app, without the arguments that it would omit."""
    [(required, needs_key)] = server.database.execute(_REQUIRED, [function])
    given = {
        name: value
        for name, value in arguments.items()
        if name in (required or ()) or (name in _ENTERED and value not in (None, False))
    }
    make = server.call_without_key if needs_key else server.call
    return make(f"api.{function}", caller, **given)
