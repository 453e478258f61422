"""A reader of Server-Sent Events, like a browser's."""

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import httpx

from tests.support.serving import Api
from tests.support.waiting import MAX_WAIT_S


class Events:
    """The events of one response."""

    def __init__(self, response: httpx.Response) -> None:
        self._lines = response.iter_lines()

    def next(self) -> dict[str, str]:
        """Return the fields of the next event."""
        fields: dict[str, str] = {}
        deadline = time.monotonic() + MAX_WAIT_S
        for line in self._lines:
            assert time.monotonic() < deadline, "The stream has sent only keep-alive comments."
            name, _, value = line.partition(": ")
            if name:
                fields[name] = value
            elif fields:
                return fields
        raise EOFError

    def data(self) -> Any:
        return json.loads(self.next()["data"])


@contextmanager
def stream(api: Api, topic: str, headers: dict[str, str], **more: str) -> Iterator[Events]:
    url = f"{api.url}/live/events"
    with httpx.stream("GET", url, params={"topic": topic, **more}, headers=headers) as answer:
        assert answer.status_code == 200
        assert answer.headers["content-type"].startswith("text/event-stream")
        yield Events(answer)
