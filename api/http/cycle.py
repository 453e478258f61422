"""A faster version of uvicorn's request-response cycle."""

from typing import Any

from uvicorn.protocols.http.httptools_impl import STATUS_LINE, RequestResponseCycle

_MAX_BODY = 64 * 1024  # the largest body, in bytes, that is sent in one write with its head


class Cycle(RequestResponseCycle):
    """A request-response cycle that sends the head and the body of a response in one write.

    It does so only if the response's last header is Content-Length.

    uvicorn's version writes twice and runs two regular expressions on each header, which costs a
    tenth more CPU time per request.
    """

    _head: Any = None

    async def send(self, message: Any) -> None:
        """Handle an ASGI message, holding back the response head until its body arrives."""
        head, self._head = self._head, None
        # If the application fails before it sends the body, it sends a second `http.response.start`
        # message for the error. That message replaces the head that we were holding back.
        if message["type"] == "http.response.start":
            headers = message["headers"]
            if headers and headers[-1][0] == b"content-length":
                self._head = message  # Send the head later, together with the body.
                return
        elif head is not None:
            if self._try_single_write(head, message):
                return
            await super().send(head)
        await super().send(message)

    def _try_single_write(self, head: Any, message: Any) -> bool:
        """Write head and body together. Return false if uvicorn must handle this response."""
        body = message.get("body", b"")
        if (
            message.get("more_body")
            or len(body) > _MAX_BODY
            or int(head["headers"][-1][1]) != len(body)
            or self.response_started
            or self.disconnected
            or self.flow.write_paused
            or not self.keep_alive
            or self.scope["method"] == "HEAD"
        ):
            return False
        headers = (*self.default_headers, *head["headers"])
        text = b"\r\n".join([b"%b: %b" % header for header in headers])
        # A line break in a header would inject another header. Let uvicorn reject it.
        if text.count(b"\n") != len(headers) - 1 or text.count(b"\r") != len(headers) - 1:
            return False
        self.response_started = self.response_complete = True
        self.transport.write(b"%b%b\r\n\r\n%b" % (STATUS_LINE[head["status"]], text, body))
        self.message_event.set()
        self.on_response()
        return True
