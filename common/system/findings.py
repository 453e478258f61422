"""The results of probes, for `saferoute check` and the database's verdict on health."""

from collections.abc import Iterable
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from typing import Any, Literal

Level = Literal["ok", "warning", "problem"]
_FULL = 0.95


@dataclass(frozen=True)
class Finding:
    """One line of a checklist. For a warning or a problem, the text includes the remedy."""

    subject: str
    level: Level
    text: str
    is_for_going_live: bool = False
    """Whether this is only a step that is still to be taken, which a trial does not need."""


@dataclass(frozen=True)
class Measurement:
    """The fill of a disk or a Redis node, or the end of a certificate. `ops.verdict` judges it."""

    subject: str
    name: str
    text: str
    """A description without a full stop, to which the verdict may add a forecast."""
    remedy: str
    used: int | None = None
    capacity: int | None = None
    expires_at: datetime | None = None

    @property
    def is_exhausted(self) -> bool:
        """Whether it is full or has expired, which may explain why the database is down."""
        if self.expires_at:
            return self.expires_at < datetime.now(UTC)
        return bool(self.used and self.capacity and self.used >= _FULL * self.capacity)


Result = Finding | Measurement


def reading(probe: str, results: Iterable[Result], every_s: int | None = None) -> dict[str, Any]:
    """Return a probe's results as an element of the argument of `ops.note_readings`."""
    findings = [asdict(each) for each in results]
    for each in findings:
        if each.get("expires_at"):
            each["expires_at"] = each["expires_at"].isoformat()
    return {"probe": probe, "every_s": every_s, "findings": findings}
