"""No endpoint escapes the properties unnoticed."""

from api.app import Application
from api.endpoints.trackers import endpoint as trackers
from api.live import gateway
from api.streams import events
from common.settings import Settings
from tests.life_cycle.calls import CALLS
from tests.life_cycle.exemptions import EXEMPT
from tests.life_cycle.town import Town

CALLED = {call.name for call in CALLS}
ADVICE = "Add these to tests/life_cycle/calls.py, or give a reason in exemptions.py."


def test_every_function_is_called_or_exempt(town: Town):
    functions = {
        name
        for name, function in town.functions.items()
        if name.startswith("api.") or (name.startswith("tasks.") and function.is_writer)
    }
    views = town.column("select 'api.' || viewname from pg_views where schemaname = 'api'")
    assert sorted({*functions, *views} - CALLED - set(EXEMPT)) == [], ADVICE


def test_every_route_is_called_or_exempt():
    application = Application(Settings(jwt_secret="a-secret-that-no-token-here-is-signed-with"))
    routes = {
        f"{method} {route.path}"
        for route in application._web._starlette.routes
        for method in route.methods - {"HEAD"}
    }
    # These paths bypass Starlette's route table.
    routes |= {f"{method} {path}" for path in trackers.PATHS for method in ("GET", "POST")}
    routes |= {f"GET {events.PATH}", f"GET {gateway.PATH}"}
    assert sorted(routes - CALLED - set(EXEMPT)) == [], ADVICE


def test_no_endpoint_is_both_called_and_exempt():
    assert CALLED & set(EXEMPT) == set()
