"""Filtering of picows' log messages."""

import logging
from typing import Any

_CLIENT_ERROR = "WS parser error"


class Quiet(logging.LoggerAdapter[logging.Logger]):
    """Logs the errors of picows, the WebSocket library, without their details, which may contain
    client data.

    This is a LoggerAdapter rather than a Logger to save memory: if picows is given a Logger, it
    creates a 1.5 kB child logger for each connection.
    """

    def __init__(self) -> None:
        super().__init__(logging.getLogger("saferoute.live"), {})

    def log(self, level: int, msg: object, *_args: object, **_options: Any) -> None:
        """Log only the kind of an error, without its details. Protocol errors of clients are not
        logged at all, because the close code already reports them and a client could flood the log.
        """
        what = str(msg).partition(":")[0]
        if level >= logging.ERROR and what != _CLIENT_ERROR:
            self.logger.log(level, "[live.websocket_error] A watcher's WebSocket failed: %s", what)
