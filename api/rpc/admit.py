"""The first stage of a request: find its endpoint, and identify its caller."""

from api.callers.admission import Admission
from api.callers.api_keys import HEADER
from api.catalogue.cache import Catalogue, Contents
from api.catalogue.functions import Endpoint
from api.database.batches import BODY_LIMIT
from api.database.gate import Gate
from api.rpc.exchange import KEY_HEADER, PREFIX, Exchange
from api.rpc.group_commit import RECORD_POINTS
from api.rpc.hints import not_found
from api.rpc.read import read
from api.shared.caller import Caller
from api.shared.errors import RequestError, no_such_path

_METHODS = ("OPTIONS", "GET", "HEAD", "POST")
_VIEW_METHODS = b"OPTIONS,GET,HEAD"


async def admit(
    exchange: Exchange, admission: Admission, catalogue: Catalogue, gate: Gate
) -> tuple[Endpoint, Caller]:
    """Return a request's endpoint and caller, or raise RequestError.

    `gate` is where small `record_points` calls gather for a group commit.
    """
    name = _requested_name(exchange, catalogue)
    usual = _default_endpoint(catalogue.contents, name)
    # Shed load before verifying the token, which is the most expensive step of a refusal.
    if usual is not None:
        try:
            admission.check_load(usual.endpoint_class, usual.name)
        except RequestError:
            exchange.running.function = usual.name  # the label of the refusal in the metrics
            raise
    # Unlike int(), float() accepts a length with thousands of leading zeros.
    if name == RECORD_POINTS and float(exchange.received.get(b"content-length", 0)) <= BODY_LIMIT:
        await gate.wait()
    caller = await _caller(exchange, usual, admission)
    endpoint = usual
    # A wrong Content-Profile header must not stop an SOS.
    if usual is None or not usual.leaves_out:
        schema = _requested_schema(exchange, catalogue.contents)
        if usual is None or schema != usual.schema:
            endpoint = await catalogue.endpoint(schema, name)
    if endpoint is None:
        sent = await read(exchange, None, catalogue.contents)
        raise not_found(catalogue.contents, schema, name, sent, caller.role)
    exchange.running.function = endpoint.name
    if exchange.method == "POST" and endpoint.functions[0].is_view:
        raise _read_only_error(exchange.method)
    return endpoint, caller


def allowed_methods(endpoint: Endpoint) -> bytes:
    """Return the value of the endpoint's `Allow` header."""
    if endpoint.functions[0].is_view:
        return _VIEW_METHODS
    is_volatile = any(function.is_volatile for function in endpoint.functions)
    return b"OPTIONS,POST" if is_volatile else ",".join(_METHODS).encode()


def _requested_name(exchange: Exchange, catalogue: Catalogue) -> str:
    """Check the method and the path. Return the function's name, or the path of a view."""
    method, path = exchange.method, exchange.path
    if method not in _METHODS:
        if not path.startswith(PREFIX):
            raise _read_only_error(method)
        refusal = f"Cannot use the {method} method on RPC"
        raise RequestError(405, "PGRST101", refusal, headers={"allow": ",".join(_METHODS)})
    name = path.removeprefix(PREFIX)
    if name != path and (not name or "/" in name):
        # A trailing slash must not stop a call for help.
        name = name.removesuffix("/")
        endpoint = _default_endpoint(catalogue.contents, name)
        if endpoint is None or endpoint.help_arguments is None:
            raise no_such_path()
    return name


def _default_endpoint(contents: Contents, name: str) -> Endpoint | None:
    """Return the endpoint of this name in the default schema, if there is one."""
    return contents.endpoints.get(contents.schemas[0], {}).get(name)


async def _caller(exchange: Exchange, endpoint: Endpoint | None, admission: Admission) -> Caller:
    """Authenticate a request."""
    received = exchange.received
    if endpoint is None:
        return await admission.caller(received)
    if HEADER in received and b"authorization" in received and endpoint.leaves_out:
        # The SOS request has both a token and an API key, which is normally an error. Only a
        # person can call for help, so use the token and ignore the key.
        del received[HEADER]
    grace_s = endpoint.expired_token_grace_s if exchange.method == "POST" else 0
    caller = await admission.caller(received, is_urgent=_is_urgent(endpoint), grace_s=grace_s)
    if caller.is_expired:
        # A replay would return the stored answer, with its position.
        received.pop(KEY_HEADER, None)
    return caller


def _is_urgent(endpoint: Endpoint) -> bool:
    """Return whether rejecting this call would withhold help or cause a false alarm.

    That is true of an SOS, an upload of positions, a check-in and the end of a walk.
    """
    is_about_walk = endpoint.name in ("check_in", "end_journey")
    return is_about_walk or endpoint.endpoint_class in ("sos", "ingest")


def _requested_schema(exchange: Exchange, contents: Contents) -> str:
    """Return the schema that the request names, and add Content-Profile to the response.

    Raises PGRST106 if the schema is not exposed.
    """
    header = b"content-profile" if exchange.method == "POST" else b"accept-profile"
    profile, schemas = exchange.received.get(header), contents.schemas
    if profile is None:
        if len(schemas) > 1:
            exchange.headers.append((b"content-profile", schemas[0].encode()))
        return schemas[0]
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
    exchange.headers.append((b"content-profile", profile))
    return schema


def _read_only_error(method: str) -> RequestError:
    """Return the error for an attempt to write to a view."""
    allowed = {"allow": _VIEW_METHODS.decode()}
    return RequestError(405, "PGRST117", f"Unsupported HTTP method: {method}", headers=allowed)
