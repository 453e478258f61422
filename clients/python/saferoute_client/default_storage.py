"""The storage of a client that was given none.

All programs of one system user share its folder, and a server may have a client for each person.
So the session stays in memory, where no other client can inherit it. Only the calls about her alert
go into files, which are named after the server and the person. Each call has its own file, so
processes need no lock.
"""

import contextlib
import hashlib
import json
import os
import secrets
import stat
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from saferoute_client.storage import QueuedCall, Storage

ANYBODY = "*"
"""Stands for the person while a token function has not yet named one."""


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode(errors="replace")).hexdigest()[:32]


def _folders() -> Iterator[Path]:
    """Yield the folders to try, best first. The last serves if the home is missing or read-only."""
    in_home = os.path.expanduser("~/.local/state")  # noqa: PTH111 (Path raises without a home.)
    places = (os.environ.get("XDG_STATE_HOME", ""), os.environ.get("LOCALAPPDATA", ""), in_home)
    if state := next((Path(each) for each in places if Path(each).is_absolute()), None):
        yield state / "saferoute-client"
    user = os.getuid() if hasattr(os, "getuid") else "user"
    with contextlib.suppress(FileNotFoundError):
        yield Path(tempfile.gettempdir(), f"saferoute-client-{user}")


def _is_private(folder: Path) -> bool:
    """Return whether no other user could read her SOS there, or have a call sent in her name."""
    try:
        found = folder.lstat()
    except OSError:
        return False
    if not hasattr(os, "getuid"):  # Windows has no such modes.
        return stat.S_ISDIR(found.st_mode)
    return stat.S_ISDIR(found.st_mode) and found.st_uid == os.getuid() and not found.st_mode & 0o077


def _replace(path: Path, text: str) -> None:
    """Write a private file. A crash leaves the old file or the new one, never half of one."""
    descriptor, draft = tempfile.mkstemp(dir=path.parent)
    try:
        with os.fdopen(descriptor, "w") as file:
            file.write(text)
            file.flush()
            os.fsync(file.fileno())
        Path(draft).replace(path)
    finally:
        Path(draft).unlink(missing_ok=True)


class DefaultStorage(Storage):
    """Keeps the calls named in `kept` in files, and everything else in memory."""

    def __init__(self, url: str, kept: tuple[str, ...], whose: Callable[[], str | None]) -> None:
        """`whose` returns the person whose files are listed, or ANYBODY, or None."""
        self._server = f"python-{_digest(url.rstrip('/'))}-"
        self._kept = kept
        self._whose = whose
        self._folders = list(_folders())
        self._values: dict[str, str] = {}
        self._calls: dict[int, QueuedCall] = {}
        self._names: dict[int, str] = {}  # The files of the calls that may have one.
        self._doubted: set[str] = set()

    def read(self, key: str) -> Any:
        return json.loads(self._values.get(key, "null"))

    def write(self, key: str, value: Any) -> None:
        self._values[key] = json.dumps(value)

    def remove(self, key: str) -> None:
        self._values.pop(key, None)

    def put(self, call: QueuedCall) -> int:
        call_id = call.get("id") or secrets.randbits(62)
        stored: QueuedCall = {**call, "id": call_id}
        if call["name"] in self._kept and call["person"] not in self._doubted:
            name = f"{self._server}{_digest(call['person'])}-{call_id}"
            self._write(name, json.dumps(stored))
            self._names[call_id] = name
        self._calls[call_id] = stored
        return call_id

    def all(self) -> list[QueuedCall]:
        # A call of this client stays listed after another has sent it, so that it gets the answer.
        calls = dict(self._filed()) | self._calls
        return sorted(calls.values(), key=lambda call: call.get("order", 0))

    def drop(self, call_id: int) -> None:
        self._unlink(call_id)
        self._calls.pop(call_id, None)

    def set_trusted(self, person: str, is_trusted: bool) -> None:
        """Keep this client's calls out of the files while the server finds its token invalid.

        A forged token can name anybody, whose own client would then send these calls.
        """
        if is_trusted:
            self._doubted.discard(person)
            return
        self._doubted.add(person)
        for call_id, call in self._calls.items():
            if call["person"] == person:
                self._unlink(call_id)

    def _unlink(self, call_id: int) -> None:
        if name := self._names.get(call_id):
            for folder in filter(_is_private, self._folders):
                if (folder / name).exists():  # A read-only disk refuses even to unlink nothing.
                    (folder / name).unlink(missing_ok=True)
        self._names.pop(call_id, None)

    def _write(self, name: str, text: str) -> None:
        for folder in self._folders:
            with contextlib.suppress(OSError):  # The next folder may work.
                folder.mkdir(0o700, parents=True, exist_ok=True)
                if _is_private(folder):
                    return _replace(folder / name, text)
        raise OSError("No folder can be written.")

    def _filed(self) -> Iterator[tuple[int, QueuedCall]]:
        if (person := self._whose()) is None:
            return
        pattern = f"{self._server}{'' if person == ANYBODY else _digest(person)}*"
        for folder in filter(_is_private, self._folders):
            for path in folder.glob(pattern):
                # Another client may just have sent the call, and damage must hide no other call.
                with contextlib.suppress(OSError, ValueError, LookupError, TypeError):
                    call = json.loads(path.read_text())
                    self._names[call["id"]] = path.name
                    yield call["id"], call
