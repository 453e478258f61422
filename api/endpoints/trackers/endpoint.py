"""`/track`: one URL for all tracker apps.

The status codes are chosen to suit the apps' retry queues. Traccar Client and OwnTracks for Android
repeat a rejected message and hold back all later messages, so we respond with 200 to a message that
can never be used. OwnTracks for iOS drops a message on any 4xx, so we respond with 503, never 429,
if the app should retry later.
"""

import contextlib
from functools import partial
from hashlib import sha256

import asyncpg
import orjson
from starlette.background import BackgroundTask
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope

from api.backend import Backend
from api.callers.tokens import ANONYMOUS
from api.endpoints.trackers import formats
from api.endpoints.trackers.formats import Report
from api.endpoints.trackers.reports import Reports, as_caller
from api.http.request_log import Call
from api.http.responses import response
from api.rpc.body import parse_aside, whole_body
from api.shared.caller import Caller
from api.shared.errors import JSON, NOSNIFF, PRIVATE, RequestError

_TRACK, _GPSLOGGER = "/track", "/track/gpslogger.properties"

_CLASS = "trackers"
# The most points that record_points accepts in one call. The largest batch that the Overland app
# sends has 1,000.
_MOST_POINTS = 5000
# If the body has more bytes than this, the tracker key must be in a header or the query string, so
# that it can be checked before the body is parsed. Only batches are this large, and the apps send
# those with the key in a header.
_LARGE_BODY = 32 * 1024
_MOST_OWNERS = 100_000  # the size limit of each process's cache of tracker keys and their owners

# The body of a successful response. OwnTracks expects a JSON list of commands for the app. Traccar
# Client and GPSLogger ignore the body.
_NO_COMMANDS = b"[]"
_OVERLAND_OK = b'{"result":"ok"}'
_OVERLAND_SETTINGS = orjson.dumps(
    {
        "result": "ok",
        "set": {
            "send_interval": "30s",
            "main": {
                "tracking_mode": "standard",
                "desired_accuracy": "best",
                "pause_automatically": False,
            },
        },
    }
)
# GPSLogger drops a fix that is worse than accuracy_before_logging. With 0 it sends its first fix,
# often the network's. With any other limit, it can send the best fix of retry_time seconds.
_GPSLOGGER_PROFILE = """\
log_customurl_enabled=true
log_customurl_method=POST
log_customurl_url={url}
log_customurl_headers=Content-Type: application/x-www-form-urlencoded
log_customurl_body=id={key}&lat=%LAT&lon=%LON&timestamp=%TIMESTAMP&accuracy=%ACC&speed_mps=%SPD&batt=%BATT
time_before_logging=30
accuracy_before_logging=10000
retry_get_best_possible_accuracy=true
retry_time=15
"""
_TEXT = (b"content-type", b"text/plain; charset=utf-8")


class Track:
    """Takes the positions and calls for help of tracker apps."""

    def __init__(self, backend: Backend) -> None:
        self._catalogue, self._limits = backend.catalogue, backend.limits
        self._overload = backend.overload
        self._reports = Reports(backend.servers, backend.dispatcher, backend.publications)
        # Maps the digest of a tracker key to its owner. This cache only decides whose rate limit a
        # request counts against. The database still validates the key of every request.
        self._owners: dict[bytes, Caller] = {}

    async def close(self) -> None:
        """Store the messages that are still waiting for a group commit."""
        await self._reports.close()

    async def handle(self, request: Request) -> Response:
        """Answer one request, or raise RequestError."""
        scope, call = request.scope, request.state.call
        call.function = _GPSLOGGER if scope["path"] == _GPSLOGGER else _TRACK
        if scope["method"] not in ("GET", "POST"):
            refusal = f"Unsupported HTTP method: {scope['method']}"
            raise RequestError(405, "PGRST117", refusal, headers={"allow": "GET,POST"})
        try:
            return await self._accept(scope, await self._body(request.receive, call), call)
        except asyncpg.PostgresError as error:
            raise _retryable(self._catalogue.refusal(error, is_known=True)) from None

    async def _accept(self, scope: Scope, body: bytes, call: Call) -> Response:
        query, authorization = scope["query_string"], call.headers.get(b"authorization")
        client = scope["client"][0] if scope["client"] else ""
        if call.function == _GPSLOGGER:
            key = formats.key_outside_body(query, authorization)
            profile = _GPSLOGGER_PROFILE.format(url=await self._checked_url(key, client), key=key)
            return response(200, [_TEXT, PRIVATE, NOSNIFF], profile.encode())
        if len(body) > _LARGE_BODY:
            # Check the key before parsing megabytes, because nginx does not rate-limit this path.
            await self._checked_url(formats.key_outside_body(query, authorization), client)
        report = await parse_aside(partial(formats.read, query, authorization), body)
        if report.key is None:
            raise self._invalid_key()
        if report.is_sos:
            return await self._sos(_digest(report.key), report, call)
        if len(report.points) > _MOST_POINTS:
            raise self._catalogue.contents.error("SR017")
        answer = await self._positions(_digest(report.key), report, call, client)
        return response(200, [JSON, PRIVATE, NOSNIFF], answer)

    async def _body(self, receive: Receive, call: Call) -> bytes:
        try:
            return await whole_body(call.headers, receive, self._catalogue.contents)
        except RequestError as refusal:
            # An interrupted upload (SR035) is common on a phone, so ask the app to send it again.
            raise _retryable(refusal) if refusal.code == "SR035" else refusal from None

    async def _sos(self, digest: bytes, report: Report, call: Call) -> Response:
        """Raise the alert, which stores its position too. No rate limit applies to an SOS."""
        # Count this request as `raise_sos` in the metrics, so that a failure pages the operator.
        call.function = "raise_sos"
        trace = call.trace if b"traceparent" in call.headers else None
        alert = await self._reports.raise_sos(digest, report, trace)
        if alert is None:
            raise self._invalid_key()
        answer = response(200, [JSON, PRIVATE, NOSNIFF], _NO_COMMANDS)
        answer.background = BackgroundTask(self._after_sos, digest, report, call, alert)
        return answer

    async def _after_sos(self, digest: bytes, report: Report, call: Call, alert: str) -> None:
        """Send the walker a confirmation, and add the position to the walk. Both follow the
        response, because they may have to wait for other uploads.
        """
        with contextlib.suppress(RequestError, asyncpg.PostgresError):
            await self._reports.confirm_sos(digest, alert)
        with contextlib.suppress(RequestError, asyncpg.PostgresError):
            await self._reports.record(digest, report, call.trace)

    async def _positions(self, digest: bytes, report: Report, call: Call, client: str) -> bytes:
        self._overload.check(_CLASS)
        await self._reports.gate.wait()
        await self._admit(digest, client)
        try:
            receipt = await self._reports.record(digest, report, call.trace)
        except RequestError as refusal:
            raise _retryable(refusal) from None
        if receipt.user_id is None:
            self._owners.pop(digest, None)
            raise self._invalid_key()
        if digest not in self._owners:
            if len(self._owners) >= _MOST_OWNERS:
                self._owners.clear()
            self._owners[digest] = as_caller(receipt.user_id)
        if report.format == "overland":
            is_first = report.wants_settings and receipt.is_new_format
            return _OVERLAND_SETTINGS if is_first else _OVERLAND_OK
        # An unreadable message with a bearer token comes from Overland, the only app that sends
        # one. Reply "ok", or Overland would repeat that batch forever.
        is_bearer = call.headers.get(b"authorization", b"")[:7].lower() == b"bearer "
        return _OVERLAND_OK if report.format is None and is_bearer else _NO_COMMANDS

    async def _checked_url(self, key: str | None, client: str) -> str:
        """Check a key, and return the URL that its tracker should send positions to."""
        if key is not None:
            await self._admit(_digest(key), client)
            if url := await self._reports.track_url(_digest(key)):
                return url
        raise self._invalid_key()

    async def _admit(self, digest: bytes, client: str) -> None:
        """Apply the rate limit. Requests are counted per owner of the tracker key. Until this
        process has seen the key work, it does not know the owner, and counts by IP address.
        """
        try:
            await self._limits.admit(_CLASS, self._owners.get(digest, ANONYMOUS), client)
        except RequestError as refusal:
            later = self._catalogue.contents.error("SR066")
            later.extra.update(refusal.extra)
            raise later from None

    def _invalid_key(self) -> RequestError:
        """Return the 401 error for an invalid tracker key. On a 401, the apps show an error and
        keep their queued messages.
        """
        refusal = self._catalogue.contents.error("SR065")
        refusal.extra["www-authenticate"] = 'Basic realm="Safe Route tracker"'
        return refusal


def _digest(key: str) -> bytes:
    return sha256(key.encode()).digest()


def _retryable(refusal: RequestError) -> RequestError:
    """Change an error's 4xx status to 503 with Retry-After, so that the app sends its message again
    instead of dropping it. Use this for errors that are not the message's fault.
    """
    if refusal.status < 500:
        refusal.status = 503
        refusal.extra.setdefault("retry-after", "1")
    return refusal
