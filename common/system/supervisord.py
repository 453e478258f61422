"""Call supervisord's XML-RPC interface."""

from contextlib import closing
from typing import Any
from xmlrpc.client import ServerProxy

from supervisor.xmlrpc import SupervisorTransport


def call(url: str, method: str, *arguments: object) -> Any:
    """Call a method of the supervisord whose socket has the `unix://` address `url`."""
    with closing(SupervisorTransport(serverurl=url)) as transport:
        proxy = ServerProxy("http://127.0.0.1", transport=transport)
        return getattr(proxy.supervisor, method)(*arguments)
