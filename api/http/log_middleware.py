"""The middleware that gives each request an id, and records it in the request log."""

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from api.http.request_log import RequestLog, error_location
from api.http.responses import response
from api.http.trace import REQUEST_ID
from api.shared.errors import mistake


class RequestLogMiddleware:
    """Sets `request.state.call`, and times the request until its response starts.

    It also answers unexpected exceptions. Starlette would pass them on to uvicorn, which logs their
    messages, and a message may quote a position or a phone number.
    """

    def __init__(self, app: ASGIApp, log: RequestLog) -> None:
        self._app = app
        self._log = log

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Handle one request."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        call = scope.setdefault("state", {})["call"] = self._log.began(scope)
        status, is_recorded = 0, False

        async def recording(message: Message) -> None:
            nonlocal status, is_recorded
            if is_start := message["type"] == "http.response.start":
                status = message["status"]
                request_id = (REQUEST_ID, call.trace.request_id.encode())
                message["headers"] = [*message["headers"], request_id]
            # An error is recorded with its body, which holds the code.
            if not is_recorded and (status < 400 or not is_start):
                is_recorded = True
                call.function = call.function or getattr(scope.get("route"), "path", "")
                self._log.ended(call, status, message.get("body", b""))
            await send(message)

        try:
            await self._app(scope, receive, recording)
        except Exception as error:
            call.mistake = error_location(error)
            if status:  # It is too late for a 500, so let uvicorn close the connection.
                raise RuntimeError(call.mistake) from None
            await response(*mistake().answer())(scope, receive, recording)
        finally:
            if not is_recorded:
                self._log.ended(call, 500, b"")
