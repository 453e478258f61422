"""`saferoute stack logs`: show or follow the logs of a local installation's programs."""

import os
from collections import deque

import typer

from ops.deployment.local.profile import Profile
from ops.shared.errors import OperatorError


def show(profile: Profile, name: str | None, lines: int, *, follow: bool) -> None:
    """Print the last lines of the logs that `name` selects. With `follow`, never return."""
    known = ("supervisor", *profile.programs)
    wanted = [each for each in known if name is None or f"{each}-".startswith(f"{name}-")]
    if not wanted:
        raise OperatorError(f"There is no program {name}. Choose one of {', '.join(known)}.")
    paths = [profile.supervisor.log(each) for each in wanted]
    if follow:
        # -F follows the file's name, so it goes on after supervisord has rotated a log.
        os.execvp("tail", ["tail", "-n", str(lines), "-F", *map(str, paths)])  # noqa: S606
    for path in paths:
        typer.secho(f"==> {path} <==", bold=True)
        if path.exists():
            with path.open(errors="replace") as stream:
                typer.echo("".join(deque(stream, lines)))
