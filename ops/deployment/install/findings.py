"""The result of a check, shared by `saferoute install --check` and `saferoute check`."""

from dataclasses import dataclass
from typing import Literal

Level = Literal["ok", "warning", "problem"]


@dataclass(frozen=True)
class Finding:
    """One line of a checklist. For a warning or a problem, the text includes the remedy."""

    subject: str
    level: Level
    text: str
    is_for_going_live: bool = False
    """Whether this is only a step that is still to be taken, which a trial does not need."""
