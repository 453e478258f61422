"""The endpoint for `/rpc/{function}` and `/{view}`.

Each request runs one SQL statement, and PostgreSQL's JSON is sent on unchanged. A request passes
through four stages, each in its own module: `read`, `plan`, `call` and `answer`.
"""

import re
from http.cookies import CookieError, SimpleCookie

import orjson
from starlette.requests import Request
from starlette.responses import Response

from api.callers.admission import Admission
from api.callers.api_keys import HEADER
from api.catalogue.cache import Catalogue, Contents
from api.catalogue.functions import Endpoint, Function
from api.database import consistency
from api.database.batches import BODY_LIMIT
from api.database.consistency import Position
from api.database.servers import Servers, was_read_on_standby
from api.http.caching import revalidated
from api.http.request_log import UNKNOWN
from api.http.request_log import Call as Running
from api.http.responses import response
from api.rpc.answer import answer
from api.rpc.call import Call, Dispatcher, Result
from api.rpc.group_commit import RECORD_POINTS
from api.rpc.hints import not_found
from api.rpc.plan import Plan, check_rows, plan, texts
from api.rpc.read import Asked, read
from api.rpc.shape import WHOLE, Shape
from api.shared.caller import Caller
from api.shared.errors import Headers, RequestError, no_such_path

PREFIX = "/rpc/"
SUPABASE_PREFIX = "/rest/v1"
"""Supabase's clients put this before every path."""
_KEY = b"idempotency-key"
_GATEWAY_KEY = b"x-gateway-key"
"""A key that nginx makes for each request, and keeps when it retries that request."""
_KEY_ERRORS = ("SR080", "SR081")
_QUOTED, _ESCAPED = re.compile(r'"((?:[^"\\]|\\["\\])*)"'), re.compile(r'\\(["\\])')
_METHODS = ("OPTIONS", "GET", "HEAD", "POST")
_VIEW_METHODS = b"OPTIONS,GET,HEAD"
_BY_PRIMARY = (b"server-timing", b"db;desc=primary")
_BY_STANDBY = (b"server-timing", b"db;desc=standby")
# SQL functions cannot read these headers in `request.headers`.
_SECRET_HEADERS = (b"authorization", b"cookie", HEADER, b"apikey")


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
        running: Running = request.state.call
        running.function = UNKNOWN
        answered = response(*await self._answer(request, running))
        if request.method == "HEAD":  # PostgREST sends no length either.
            del answered.headers["content-length"]
        return answered

    async def _answer(self, request: Request, running: Running) -> tuple[int, Headers, bytes]:
        scope, receive = request.scope, request.receive
        method: str = scope["method"]
        path: str = scope["path"].removeprefix(SUPABASE_PREFIX)
        if method not in _METHODS:
            if not path.startswith(PREFIX):
                raise _read_only_error(method)
            refusal = f"Cannot use the {method} method on RPC"
            raise RequestError(405, "PGRST101", refusal, headers={"allow": ",".join(_METHODS)})
        name = path.removeprefix(PREFIX)
        # If the path has no `/rpc/` prefix, it names a view.
        if name != path and (not name or "/" in name):
            name = name.removesuffix("/")
            if not _is_call_for_help(self._default_endpoint(name)):
                raise no_such_path()
        endpoint = self._default_endpoint(name)
        received, query = running.headers, scope["query_string"]
        if HEADER in received and b"authorization" in received and _is_call_for_help(endpoint):
            # The SOS request has both a token and an API key, which is normally an error. Only a
            # person can call for help, so use the token and ignore the key.
            del received[HEADER]
        # Shed load before verifying the token, which is the most expensive step of a refusal.
        if endpoint is not None:
            try:
                self._admission.check_load(endpoint.endpoint_class, endpoint.name)
            except RequestError:
                running.function = endpoint.name  # the label of the refusal in the metrics
                raise
        # Unlike int(), float() accepts a length with thousands of leading zeros.
        if name == RECORD_POINTS and float(received.get(b"content-length", 0)) <= BODY_LIMIT:
            await self._dispatcher.gate.wait()
        caller = await self._admission.caller(
            received,
            is_urgent=_is_urgent(endpoint),
            grace_s=endpoint.expired_token_grace_s if endpoint and method == "POST" else 0,
        )
        if caller.is_expired:
            # A replay would return the stored answer, with its position.
            received.pop(_KEY, None)
        contents = self._catalogue.contents
        headers: Headers = []
        # Choose the schema from the Accept-Profile or Content-Profile header. SOS functions
        # (`leaves_out`) skip this step, so that a wrong header cannot block them.
        if endpoint is None or not endpoint.leaves_out:
            schema, headers = _profile(method, received, contents)
            if endpoint is None or schema != endpoint.schema:
                endpoint = await self._catalogue.endpoint(schema, name)
                contents = self._catalogue.contents
        if endpoint is None:
            sent = await read(method, received, receive, query, None, contents)
            raise not_found(contents, schema, name, sent, caller.role)
        running.function = endpoint.name
        if method == "POST" and endpoint.functions[0].is_view:
            raise _read_only_error(method)
        client = scope["client"]
        asked: Asked | None = None
        cost, least_timeout = 1, 0.0
        if endpoint.cost is not None and method != "OPTIONS":
            asked = await read(method, received, receive, query, endpoint, contents)
            cost = endpoint.cost.of(asked.named)
            least_timeout = endpoint.cost.timeout(cost)
        headers += await self._admission.admit(
            caller, endpoint.endpoint_class, client[0] if client else "", cost, endpoint.name
        )
        if method == "OPTIONS":
            return 200, [(b"allow", _allowed(endpoint)), *headers], b""
        asked = asked or await read(method, received, receive, query, endpoint, contents)
        # Look up the session only now, so that a slowly sent body cannot outlast it.
        caller = await self._admission.with_session(caller, endpoint.session_rule)
        if any(asked.named.get(name) for name in endpoint.code_arguments):
            asked.shape = _unshaped(asked.shape, contents)
        found = plan(endpoint, asked) or await self._plan_again(endpoint, asked, caller)
        if asked.shape is not WHOLE:
            check_rows(found.function, asked.shape.preferences)
        function = found.function
        arguments = asked.body
        if arguments is None:
            arguments = texts(function, asked.named, contents)
        reads = method != "POST" or not function.is_volatile
        call = Call(
            endpoint,
            found,
            asked.named,
            arguments,
            caller,
            running.trace,
            method,
            path,
            _headers_json(received),
            _settings(asked, function, received),
            reads,
            least_timeout=least_timeout,
        )
        if reads:
            call.after = self._required_position(received.get(consistency.HEADER))
        else:
            call.is_undone = asked.shape.preferences.is_undone
            key = received.get(_KEY, received.get(_GATEWAY_KEY) if endpoint.needs_key else None)
            call.key = None if call.is_undone else _idempotency_key(key)
        result = await self._call(call, may_drop_key=endpoint.leaves_out or _KEY not in received)
        headers.append(_BY_STANDBY if reads and was_read_on_standby.get() else _BY_PRIMARY)
        if not reads:
            headers += consistency.headers(await self._servers.position())
        answered = answer(function, asked.shape, result, headers)
        # Add an ETag or return 304 if the function has made its response cacheable with
        # Cache-Control.
        if method != "POST" and result.headers is not None:
            return revalidated(received.get(b"if-none-match"), *answered)
        return answered

    def _default_endpoint(self, name: str) -> Endpoint | None:
        """Return the endpoint of this name in the default schema, if there is one."""
        contents = self._catalogue.contents
        return contents.endpoints.get(contents.schemas[0], {}).get(name)

    async def _plan_again(self, endpoint: Endpoint, asked: Asked, caller: Caller) -> Plan:
        """Reload the catalogue and plan again, in case the function's signature has changed.

        Raises PGRST202 if still no function matches.
        """
        await self._catalogue.reload_if_old()
        renewed = await self._catalogue.endpoint(endpoint.schema, endpoint.name)
        found = None if renewed is None else plan(renewed, asked)
        if found is None:
            contents = self._catalogue.contents
            raise not_found(contents, endpoint.schema, endpoint.name, asked, caller.role)
        return found

    async def _call(self, call: Call, *, may_drop_key: bool) -> Result:
        try:
            return await self._dispatcher.call(call)
        except RequestError as refusal:
            if refusal.code == "25006" and call.method != "POST":
                refusal.extra["allow"] = "POST"
            if not (may_drop_key and refusal.code in _KEY_ERRORS):
                raise
        call.key = None
        return await self._dispatcher.call(call)

    def _required_position(self, token: bytes | None) -> Position | None:
        """Parse a consistency token into the WAL position that the read must see."""
        if token is None:
            return None
        try:
            return Position.of(token.decode("latin-1"))
        except ValueError:
            # Reject a bad token: ignoring it could return stale data.
            raise self._catalogue.contents.error("SR082") from None


def _is_urgent(endpoint: Endpoint | None) -> bool:
    """Return whether rejecting this call would withhold help or cause a false alarm.

    That is true of an SOS, an upload of positions, a check-in and the end of a walk.
    """
    return endpoint is not None and (
        endpoint.endpoint_class in ("sos", "ingest") or endpoint.name in ("check_in", "end_journey")
    )


def _unshaped(shape: Shape, contents: Contents) -> Shape:
    """Return the shape of a call that carries a code. Raises SR103 for a dry run.

    The result is not filtered or converted. An error in that step would roll back the count of
    wrong codes, and would show whether the code was right.
    """
    if shape.preferences.is_undone:
        raise contents.error("SR103")
    return WHOLE


def _is_call_for_help(endpoint: Endpoint | None) -> bool:
    """Return whether this is an SOS function, which tolerates mistakes in the request."""
    return endpoint is not None and endpoint.leaves_out


def _idempotency_key(value: bytes | None) -> str | None:
    """Parse an Idempotency-Key header. It may be quoted, as in the IETF draft, or bare."""
    if value is None:
        return None
    key = value.decode("latin-1")
    quoted = _QUOTED.fullmatch(key)
    return _ESCAPED.sub(r"\1", quoted[1]) if quoted else key


def _profile(method: str, received: dict[bytes, bytes], contents: Contents) -> tuple[str, Headers]:
    """Return the requested schema and the Content-Profile response header.

    Raises PGRST106 if the schema is not exposed.
    """
    profile = received.get(b"content-profile" if method == "POST" else b"accept-profile")
    schemas = contents.schemas
    if profile is None:
        schema = schemas[0]
        return schema, [] if len(schemas) == 1 else [(b"content-profile", schema.encode())]
    schema = profile.decode("latin-1")
    # Supabase's clients send `public` by default, so treat it as our default schema.
    if schema == "public" and not contents.are_schemas_set:
        schema = schemas[0]
    if schema not in schemas:
        raise RequestError(
            406,
            "PGRST106",
            f"Invalid schema: {schema}",
            hint=f"Only the following schemas are exposed: {', '.join(schemas)}",
        )
    return schema, [(b"content-profile", profile)]


def _read_only_error(method: str) -> RequestError:
    """Return the error for an attempt to write to a view."""
    allowed = {"allow": _VIEW_METHODS.decode()}
    return RequestError(405, "PGRST117", f"Unsupported HTTP method: {method}", headers=allowed)


def _allowed(endpoint: Endpoint) -> bytes:
    if endpoint.functions[0].is_view:
        return _VIEW_METHODS
    is_volatile = any(function.is_volatile for function in endpoint.functions)
    return b"OPTIONS,POST" if is_volatile else ",".join(_METHODS).encode()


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
    asked: Asked, function: Function, received: dict[bytes, bytes]
) -> dict[str, str] | None:
    """Return the extra PostgreSQL settings that this request needs, or None."""
    shape, cookies = asked.shape, received.get(b"cookie")
    if shape is WHOLE and cookies is None:
        return None
    settings = {}
    if cookies is not None:
        settings["request.cookies"] = _cookies(cookies)
    if shape.preferences.timezone is not None:
        settings["TimeZone"] = shape.preferences.timezone
    if function.is_paged_list and not shape.is_whole and asked.named.get("limit") is None:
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
