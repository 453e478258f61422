"""The base class of the busiest endpoints, `/rpc` and `/track`, which bypass Starlette to save CPU
time.
"""

from abc import ABC, abstractmethod

from starlette.types import Receive, Scope, Send

from api.http.request_log import Call, RequestLog, error_location
from api.http.trace import REQUEST_ID
from api.shared.errors import Headers, OverloadedError, RequestError, mistake

Answer = tuple[int, Headers, bytes]
"""A response's status, headers and body."""


class BareEndpoint(ABC):
    """An ASGI endpoint that logs each request and turns exceptions into error responses.

    It is a base class because a wrapper would add a coroutine call to every request.
    """

    def __init__(self, log: RequestLog) -> None:
        self._log = log

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        call = self._log.began(scope)
        try:
            status, headers, body = await self._answer(scope, receive, call)
        except RequestError as refusal:
            call.is_shed = isinstance(refusal, OverloadedError)
            status, headers, body = refusal.answer()
        except Exception as error:
            call.mistake = error_location(error)
            status, headers, body = mistake().answer()
        self._log.ended(call, status, body)
        headers.append((REQUEST_ID, call.trace.request_id.encode()))
        if scope["method"] == "HEAD":
            body = b""
        elif status not in (204, 304):
            headers.append((b"content-length", b"%d" % len(body)))
        await send({"type": "http.response.start", "status": status, "headers": headers})
        await send({"type": "http.response.body", "body": body})

    @abstractmethod
    async def _answer(self, scope: Scope, receive: Receive, call: Call, /) -> Answer:
        """Return the response or raise RequestError. Set `call.function` for the metrics."""
