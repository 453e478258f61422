"""CORS: the origins whose pages may call the API from a browser.

Callers authenticate with headers that the page sets itself, never with cookies. Credentials are
therefore not allowed, and the origin only decides which pages may read the responses.
"""

from starlette.middleware import Middleware
from starlette.middleware.cors import CORSMiddleware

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


def allowing(origins: str) -> Middleware:
    """Return the CORS middleware. `origins` is comma-separated; `*` allows any."""
    return Middleware(
        CORSMiddleware,
        allow_origins=[origin.strip() for origin in origins.split(",")],
        allow_methods=_METHODS,
        # Allow any request header, because apps and their libraries add headers of their own.
        allow_headers=["*"],
        expose_headers=_EXPOSED_HEADERS,
        max_age=_MAX_AGE,
    )
