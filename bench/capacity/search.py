"""Chooses the numbers of users that a search for the limit tries."""

from collections.abc import Awaitable, Callable, Sequence

Trial = Callable[[int], Awaitable[bool]]
"""A function that runs a step with this many users, and returns whether the step passed."""

_GRID = 5000
_FIRST_PROBE = 50_000
_PROBE_GROWTH = 1.3


async def starting_point(probe: Trial) -> int:
    """Return a number of users somewhat below the limit, judging by a few short steps."""
    users = _FIRST_PROBE
    while await probe(users):
        users = _rounded(users * _PROBE_GROWTH)
    return _rounded(0.9 * users / _PROBE_GROWTH)


async def find_limit(passes: Trial, first: Sequence[int], step: int | None) -> int:
    """Return the most users that passed below every step that failed, or 0 if none passed.

    The search tries `first` in turn, and then adds `step` users (by default a tenth) until a step
    fails. If the very first step fails, it removes users instead. No step gets a second chance.
    """
    step = step or _rounded(first[-1] / 10)
    limit, (users, *planned) = 0, first
    while await passes(users):
        limit, users = users, planned.pop(0) if planned else users + step
    while not limit and (users := users - step) > 0:
        if await passes(users):
            limit = users
    return limit


def _rounded(users: float) -> int:
    return max(1, round(users / _GRID)) * _GRID
