"""The endpoint for `/rpc/{function}` and `/{view}`.

Each request runs one SQL statement, and PostgreSQL's JSON is sent on unchanged. A request passes
through five stages, each with its own module: `admit`, `read`, `plan`, `call` and `answer`.
"""

import re
from http.cookies import CookieError, SimpleCookie
from uuid import uuid4

import orjson
from starlette.requests import Request
from starlette.responses import Response

from api.callers.admission import Admission
from api.callers.api_keys import HEADER
from api.catalogue.cache import Catalogue
from api.catalogue.functions import Endpoint
from api.database import consistency
from api.database.consistency import Position
from api.database.servers import Servers, was_read_on_standby
from api.http.caching import revalidated
from api.http.request_log import UNKNOWN
from api.http.responses import response
from api.rpc.admit import admit, allowed_methods
from api.rpc.answer import answer
from api.rpc.call import Call, Dispatcher, Result
from api.rpc.cost_limit import TooCostlyError
from api.rpc.exchange import KEY_HEADER, Exchange
from api.rpc.hints import not_found
from api.rpc.plan import Plan, check_rows, plan, texts
from api.rpc.read import ParsedRequest, read
from api.rpc.shape import WHOLE, Shape
from api.shared.caller import Caller
from api.shared.errors import Headers, RequestError

_GATEWAY_KEY = b"x-gateway-key"
"""A key that nginx makes for each request, and keeps when it retries that request."""
_KEY_ERRORS = ("SR080", "SR081")
_QUOTED, _ESCAPED = re.compile(r'"((?:[^"\\]|\\["\\])*)"'), re.compile(r'\\(["\\])')
_BY_PRIMARY = (b"server-timing", b"db;desc=primary")
_BY_STANDBY = (b"server-timing", b"db;desc=standby")
# SQL functions cannot read these headers in `request.headers`.
_SECRET_HEADERS = (b"authorization", b"cookie", HEADER, b"apikey")
_NO_PATTERN = "A call that may use the connections for alarms takes no pattern or text search."


class Rpc:
    """Serves the functions and views of the catalogue."""

    def __init__(
        self, admission: Admission, catalogue: Catalogue, dispatcher: Dispatcher, servers: Servers
    ) -> None:
        self._admission = admission
        self._catalogue = catalogue
        self._dispatcher = dispatcher
        self._servers = servers

    async def handle(self, request: Request) -> Response:
        """Answer one request, or raise RequestError."""
        exchange = Exchange.of(request)
        exchange.running.function = UNKNOWN
        answered = response(*await self._answer(exchange))
        if exchange.method == "HEAD":  # PostgREST sends no length either.
            del answered.headers["content-length"]
        return answered

    async def _answer(self, exchange: Exchange) -> tuple[int, Headers, bytes]:
        gate = self._dispatcher.gate
        endpoint, caller = await admit(exchange, self._admission, self._catalogue, gate)
        if exchange.method == "OPTIONS":
            await self._count(exchange, endpoint, caller)
            return 200, [(b"allow", allowed_methods(endpoint)), *exchange.headers], b""
        parsed = await self._read(exchange, endpoint, caller)
        found = await self._plan(endpoint, parsed, caller)
        call = await self._new_call(exchange, endpoint, parsed, found, caller)
        result = await self._run(exchange, call)
        return await self._respond(exchange, call, parsed.shape, result)

    async def _read(self, exchange: Exchange, endpoint: Endpoint, caller: Caller) -> ParsedRequest:
        """Read and repair the request, within the caller's rate limit.

        The limit comes first, unless the arguments decide how much the call counts.
        """
        if endpoint.cost is None:
            await self._count(exchange, endpoint, caller)
            return await read(exchange, endpoint, self._catalogue.contents)
        parsed = await read(exchange, endpoint, self._catalogue.contents)
        cost = endpoint.cost.of(parsed.named)
        exchange.least_timeout = endpoint.cost.timeout(cost)
        await self._count(exchange, endpoint, caller, cost)
        return parsed

    async def _count(
        self, exchange: Exchange, endpoint: Endpoint, caller: Caller, cost: int = 1
    ) -> None:
        """Count the request against its rate limit."""
        exchange.headers += await self._admission.admit(
            caller, endpoint.endpoint_class, exchange.client, cost, endpoint.name
        )

    async def _plan(self, endpoint: Endpoint, parsed: ParsedRequest, caller: Caller) -> Plan:
        """Choose the function, and build a statement in which the caller cannot buy time.

        Raises PGRST202 if no function matches, and SR104 if the statement could be slow.
        """
        try:
            found = plan(endpoint, parsed) or await self._plan_again(endpoint, parsed, caller)
        except TooCostlyError as cause:
            raise self._catalogue.contents.error("SR104", str(cause)) from None
        if parsed.shape is not WHOLE:
            contents = self._catalogue.contents
            if found.has_pattern and endpoint.endpoint_class in contents.priority_classes:
                raise contents.error("SR104", _NO_PATTERN)
            check_rows(found.function, parsed.shape.preferences)
        return found

    async def _plan_again(self, endpoint: Endpoint, parsed: ParsedRequest, caller: Caller) -> Plan:
        """Reload the catalogue and plan again, in case the function's signature has changed."""
        await self._catalogue.reload_if_old()
        renewed = await self._catalogue.endpoint(endpoint.schema, endpoint.name)
        found = None if renewed is None else plan(renewed, parsed)
        if found is None:
            contents = self._catalogue.contents
            raise not_found(contents, endpoint.schema, endpoint.name, parsed, caller.role)
        return found

    async def _new_call(
        self,
        exchange: Exchange,
        endpoint: Endpoint,
        parsed: ParsedRequest,
        found: Plan,
        caller: Caller,
    ) -> Call:
        """Combine a plan with the caller's session and the headers of the request."""
        # Look up the session only now, so that a slowly sent body cannot outlast it.
        caller = await self._admission.with_session(caller, endpoint.session_rule)
        received, arguments = exchange.received, parsed.body
        if arguments is None:
            arguments = texts(found.function, parsed.named, self._catalogue.contents)
        call = Call(
            endpoint,
            found,
            parsed.named,
            arguments,
            caller,
            exchange.running.trace,
            exchange.method,
            exchange.path,
            _headers_json(received),
            _settings(parsed, found, received),
            reads=exchange.method != "POST" or not found.function.is_volatile,
            least_timeout=exchange.least_timeout,
        )
        if call.reads:
            call.after = self._required_position(received.get(consistency.HEADER))
        elif parsed.shape.preferences.is_undone:
            call.is_undone = True
        else:
            call.key = _idempotency_key(received.get(KEY_HEADER))
            if call.key is None and endpoint.needs_key:
                call.key = _supplied_key(received.get(_GATEWAY_KEY))
        return call

    async def _run(self, exchange: Exchange, call: Call) -> Result:
        """Run the call. A bad key stops neither an SOS, nor a caller who did not send that key."""
        try:
            return await self._dispatcher.call(call)
        except RequestError as refusal:
            if refusal.code == "25006" and call.method != "POST":
                refusal.extra["allow"] = "POST"
            may_drop_key = call.endpoint.leaves_out or KEY_HEADER not in exchange.received
            if not (may_drop_key and refusal.code in _KEY_ERRORS):
                raise
        call.key = None
        return await self._dispatcher.call(call)

    async def _respond(
        self, exchange: Exchange, call: Call, shape: Shape, result: Result
    ) -> tuple[int, Headers, bytes]:
        """Return the response's status, headers and body."""
        headers = exchange.headers
        headers.append(_BY_STANDBY if call.reads and was_read_on_standby.get() else _BY_PRIMARY)
        if not call.reads:
            headers += consistency.headers(await self._servers.position())
        answered = answer(call.plan.function, shape, result, headers)
        # Add an ETag or return 304 if the function has made its response cacheable with
        # Cache-Control.
        if call.method != "POST" and result.headers is not None:
            return revalidated(exchange.received.get(b"if-none-match"), *answered)
        return answered

    def _required_position(self, token: bytes | None) -> Position | None:
        """Parse a consistency token into the WAL position that the read must see."""
        if token is None:
            return None
        try:
            return Position.of(token.decode("latin-1"))
        except ValueError:
            # Reject a bad token: ignoring it could return stale data.
            raise self._catalogue.contents.error("SR082") from None


def _idempotency_key(value: bytes | None) -> str | None:
    """Parse an Idempotency-Key header. It may be quoted, as in the IETF draft, or bare."""
    if value is None:
        return None
    key = value.decode("latin-1")
    quoted = _QUOTED.fullmatch(key)
    return _ESCAPED.sub(r"\1", quoted[1]) if quoted else key


def _supplied_key(gateway_key: bytes | None) -> str:
    """Return the key of a call that has none. Its prefix tells `core.call_once` so."""
    return f"supplied {gateway_key.decode('latin-1') if gateway_key else uuid4()}"


def _headers_json(received: dict[bytes, bytes]) -> str:
    """Return the headers as JSON for `request.headers`, without secrets."""
    return orjson.dumps(
        {
            name.decode("latin-1"): value.decode("latin-1")
            for name, value in received.items()
            if name not in _SECRET_HEADERS
        }
    ).decode()


def _settings(
    parsed: ParsedRequest, found: Plan, received: dict[bytes, bytes]
) -> dict[str, str] | None:
    """Return the extra PostgreSQL settings that this request needs, or None."""
    shape, cookies = parsed.shape, received.get(b"cookie")
    if shape is WHOLE and cookies is None:
        return None
    settings = {}
    if cookies is not None:
        settings["request.cookies"] = _cookies(cookies)
    if shape.preferences.timezone is not None:
        settings["TimeZone"] = shape.preferences.timezone
    if found.has_pattern:
        settings["request.has_pattern"] = "on"  # `core.lock_walker` then refuses its lock.
    if found.function.is_paged_list and not shape.is_whole and parsed.named.get("limit") is None:
        # Turn off the function's default page size (core.page_size), so that the request's filters
        # and ordering apply to all rows rather than to the first page.
        settings["request.whole_list"] = "on"
    if shape.media.kind == "one":
        settings["request.rows"] = "one"
    elif shape.preferences.most_rows is not None:
        settings["request.rows"] = str(shape.preferences.most_rows)
    return settings or None


def _cookies(header: bytes) -> str:
    """Return the cookies as a JSON object."""
    try:
        cookies = SimpleCookie(header.decode("latin-1"))
    except CookieError:
        return "{}"
    return orjson.dumps({name: cookie.value for name, cookie in cookies.items()}).decode()
