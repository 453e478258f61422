"""Fixtures for the tests of an installation's options."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from common.settings import settings
from ops.deployment.local import choices


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Provide the settings file of a local installation that does not exist yet. The tests never
    start it.
    """
    path = tmp_path / "state" / "saferoute.env"
    monkeypatch.setenv("SAFEROUTE_ENV_FILE", str(path))
    monkeypatch.setattr("ops.servers.postgres.SYSTEM_STATE", tmp_path / "system")
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0, 1})
    monkeypatch.setattr(choices, "refuse_taken_ports", lambda *_, **__: None)
    settings.cache_clear()
    yield path
    settings.cache_clear()
