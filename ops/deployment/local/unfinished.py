"""Read and write the note file that records a restore while it is in progress.

The file holds the target time and the path of the old data folder.
"""

import json
from datetime import datetime
from pathlib import Path
from typing import Any

from common.system import listings
from ops.deployment.local.profile import Profile
from ops.servers import private
from ops.shared.errors import OperatorError


def note(profile: Profile) -> Path:
    """Return the path of the note file, which exists only while a restore is unfinished."""
    return profile.servers / "backup" / "restore.json"


def changes(profile: Profile) -> Path:
    """Return the path of the changes that an unfinished restore must still replay."""
    return note(profile).with_name("restore-changes.jsonl")


def forget(profile: Profile) -> None:
    """Delete both files, once the restore is finished or undone."""
    note(profile).unlink()
    changes(profile).unlink(missing_ok=True)


def write_note(profile: Profile, moment: datetime | None, old: Path | None) -> None:
    """Write the note file atomically. Call this before moving any data."""
    to = moment.isoformat() if moment else "latest"
    text = json.dumps({"to": to, "old": str(old) if old else None})
    private.write(note(profile), text)


def read_note(profile: Profile) -> dict[str, Any]:
    """Return the note file's target time (`to`) and old data folder (`old`)."""
    return dict(json.loads(note(profile).read_text()))


def refuse_unfinished(profile: Profile) -> None:
    """Raise OperatorError if a restore was interrupted.

    The platform must not start then, because the restore may have brought back people who were
    erased.
    """
    if listings.exists(note(profile)):
        to = read_note(profile)["to"]
        raise OperatorError(
            f"A restore was interrupted. Finish it with `saferoute restore --to {to} --yes`."
        )
