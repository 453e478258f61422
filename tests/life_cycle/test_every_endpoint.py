"""No endpoint escapes the properties unnoticed."""

from api.app import create_app
from api.backend import Backend
from api.live import gateway
from api.streams.events import Events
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
    settings = Settings(jwt_secret="a-secret-that-no-token-here-is-signed-with")
    backend = Backend(settings)
    routes = {f"GET {gateway.PATH}"} | {
        f"{method} {route.path}"
        for route in create_app(settings, backend, Events(backend.live)).routes
        # The test above covers the functions and views.
        if not route.path.startswith(("/rpc", "/rest/v1", "/{view}", "/live/events/"))
        for method in route.methods - {"HEAD"} or ("GET", "POST")
    }
    routes.remove("POST /live/events")  # The endpoint itself refuses that method.
    assert sorted(routes - CALLED - set(EXEMPT)) == [], ADVICE


def test_no_endpoint_is_both_called_and_exempt():
    assert CALLED & set(EXEMPT) == set()
