"""`/reports/{id}`: download a report that a worker has generated."""

import base64
import contextlib

import orjson
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.callers.admission import Admission
from api.database.servers import Servers
from api.rpc.call import Dispatcher
from api.shared.errors import RequestError

# Sandbox HTML reports. They share our origin, so a script in one could act as the user.
_POLICY = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; sandbox"
_DOWNLOADED = "select tasks.note_access_used('export', $1)"
_TIMEOUT = 2.0


class Reports:
    """The route that serves report files."""

    def __init__(self, admission: Admission, dispatcher: Dispatcher, servers: Servers) -> None:
        self._servers = servers
        self._admission = admission
        self._dispatcher = dispatcher

    def route(self) -> Route:
        return Route("/reports/{id:uuid}", self._answer, methods=["GET"])

    async def _answer(self, request: Request) -> Response:
        caller, admitted = await self._admission.let_in(request, "reads")
        caller = await self._admission.with_session(caller, "check")
        named = {"report_id": str(request.path_params["id"])}
        # Read on the primary: a standby may not yet have a report that was just announced as ready.
        answer = await self._dispatcher.call_by_name(
            *("report_content", named, caller, request.state.call.trace),
            path="/reports",
            is_newest=True,
        )
        with contextlib.suppress(RequestError):
            await self._servers.write(_DOWNLOADED, [request.path_params["id"]], _TIMEOUT)
        report = orjson.loads(answer)
        response = Response(
            base64.b64decode(report["base64"]),
            headers={
                "content-type": report["media_type"],
                "content-disposition": f'inline; filename="{report["file_name"]}"',
                "content-security-policy": _POLICY,
                "cache-control": "no-store",
                "referrer-policy": "no-referrer",
                "x-content-type-options": "nosniff",
            },
        )
        response.raw_headers.extend(admitted)
        return response
