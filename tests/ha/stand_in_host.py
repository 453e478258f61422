"""A lightweight stand-in for a database host behind the gateways.

It imitates an API process and Patroni's REST API. On its other ports, it sends the host's name to
every client that connects.

Usage: `stand_in_host.py NAME ADDRESS ROLES`, where ROLES is a JSON file of each member's role.
"""

import asyncio
import json
import sys
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

from ops.deployment.ha import inventory as ports


class StandIn:
    """The servers of one stand-in host."""

    def __init__(self, name: str, roles: Path) -> None:
        self._name = name
        self._roles = roles

    async def api(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Answer every call with the name of the host."""
        body = json.dumps(self._name)
        answer = f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
        try:
            while await _head(reader):
                writer.write(answer)
        finally:
            writer.close()

    def patroni(self, member: str):
        """Imitate Patroni's health check, which succeeds if the member has the requested role."""

        async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            head = await _head(reader)
            asked = urlsplit(head.split()[1].decode())
            role = json.loads(self._roles.read_text()).get(member)
            wanted = "primary" if asked.path == "/primary" else "replica"
            is_it = role == wanted
            if "tag_analysts" in parse_qs(asked.query):
                is_it = is_it and member == "analysts"
            status = "200 OK" if is_it else "503 Service Unavailable"
            writer.write(f"HTTP/1.0 {status}\r\nContent-Length: 0\r\n\r\n".encode())
            writer.close()

        return answer

    def server(self, member: str):
        """Send the host's name and keep the connection open."""

        async def greet(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writer.write(f"{member}\n".encode())
            await reader.read()
            writer.close()

        return greet


async def _head(reader: asyncio.StreamReader) -> bytes:
    try:
        return await reader.readuntil(b"\r\n\r\n")
    except asyncio.IncompleteReadError, ConnectionError:
        return b""


async def main(name: str, address: str, roles: str) -> None:
    """Serve until killed."""
    host = StandIn(name, Path(roles))
    serving = [
        (host.api, ports.API_PORT),
        (host.patroni(name), ports.PATRONI_PORT),
        (host.server(name), ports.POSTGRES_PORT),
        (host.patroni("analysts"), ports.ANALYSTS_PATRONI_PORT),
        (host.server("analysts"), ports.ANALYSTS_PORT),
    ]
    for handler, port in serving:
        await asyncio.start_server(handler, address, port)
    print("ready", flush=True)
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
