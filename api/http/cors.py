"""CORS: the origins whose pages may call the API from a browser.

Callers authenticate with headers that the page sets itself, never with cookies. Credentials are
therefore not allowed, and the origin only decides which pages may read the responses.
"""

from starlette.middleware.cors import CORSMiddleware
from starlette.types import ASGIApp, Receive, Scope, Send

_METHODS = ("GET", "HEAD", "POST", "PATCH", "DELETE")
_EXPOSED_HEADERS = (
    *("Content-Profile", "Content-Range", "Date", "ETag", "Idempotency-Replayed", "Location"),
    "Repeat-Ignored",
    *("Error-Argument", "Preference-Applied", "Proxy-Status"),
    *("RateLimit", "RateLimit-Policy", "Retry-After", "WWW-Authenticate"),
    *("X-Consistency-Token", "X-Request-Id"),
)
_MAX_AGE = 86400
"""How many seconds a browser may cache a preflight response. Chrome caps this at 7200."""
_OPEN_TO_ALL = "/rpc/acknowledge_by_link"
"""ntfy's web app makes this call from its own page, which a contact may open on any ntfy server.
Only the token in the body authorises the call, so its origin protects nothing.
"""


class Cors:
    """Middleware that allows the listed origins, and any origin for the button of ntfy."""

    def __init__(self, app: ASGIApp, origins: str) -> None:
        """`origins` is comma-separated, and may be empty. `*` allows any."""
        self._for_listed = _allowing(app, origins) if origins else app
        self._for_any = _allowing(app, "*")

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Handle one request."""
        app = self._for_any if scope.get("path") == _OPEN_TO_ALL else self._for_listed
        await app(scope, receive, send)


def _allowing(app: ASGIApp, origins: str) -> ASGIApp:
    return CORSMiddleware(
        app,
        allow_origins=[origin.strip() for origin in origins.split(",")],
        allow_methods=_METHODS,
        # Allow any request header, because apps and their libraries add headers of their own.
        allow_headers=["*"],
        expose_headers=_EXPOSED_HEADERS,
        max_age=_MAX_AGE,
    )
