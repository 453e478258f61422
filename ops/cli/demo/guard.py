"""Decide whom the playground answers. It shows sign-in codes and signs operators' tokens."""

import re
from functools import lru_cache
from pathlib import Path

from pydantic import ValidationError
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from common.settings import Settings, environment_file
from common.settings.file import SettingsFileError
from ops.shared.trial import is_trial

NO_TRIAL = "The playground is off, because there is a public address or a real message provider."
_NOT_OURS = "The playground answers only its own page, and programs on this machine."
_LOCAL_HOST = re.compile(r"(127\.0\.0\.1|localhost)(:[0-9]+)?")
_PROXY_HEADERS = {"forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-real-ip"}


def guarded(application: ASGIApp) -> ASGIApp:
    """Wrap the application, so that it answers only local callers of a trial."""

    async def guard(scope: Scope, receive: Receive, send: Send) -> None:
        answer = application
        if scope["type"] == "http" and not _is_local(Request(scope)):
            answer = PlainTextResponse(_NOT_OURS, 403)
        elif scope["type"] == "http" and not _is_still_trial():
            answer = PlainTextResponse(NO_TRIAL, 403)
        await answer(scope, receive, send)

    return guard


def _is_local(request: Request) -> bool:
    headers, host = request.headers, request.headers.get("host", "")
    # Another site can point its own name at 127.0.0.1 (DNS rebinding), but cannot send our name.
    if not _LOCAL_HOST.fullmatch(host) or _PROXY_HEADERS.intersection(headers):
        return False
    if headers.get("origin") not in (None, f"http://{host}"):
        return False
    # Any page may link to the front page, which it cannot read, and which changes nothing.
    is_link = request.url.path == "/" and headers.get("sec-fetch-dest") == "document"
    return is_link or headers.get("sec-fetch-site") in (None, "none", "same-origin")


def _is_still_trial() -> bool:
    """Check the current settings, because `saferoute roll` applies them without stopping us."""
    file = environment_file()
    return file.exists() and _describes_trial(file, file.read_bytes())


@lru_cache(maxsize=1)
def _describes_trial(file: Path, _content: bytes) -> bool:
    try:
        return is_trial(Settings(_env_file=file))  # type: ignore[call-arg]
    except ValidationError, SettingsFileError:
        return False
