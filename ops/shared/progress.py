"""Progress output for long commands, on standard error."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn


def progress() -> Progress:
    """Return transient progress bars, which are shown only on a terminal."""
    console = Console(stderr=True)
    return Progress(
        TextColumn("{task.description}"),
        BarColumn(),
        MofNCompleteColumn(),
        TimeElapsedColumn(),
        console=console,
        transient=True,
        disable=not console.is_terminal,
    )


_ERRORS = Console(stderr=True, highlight=False, soft_wrap=True)


@contextmanager
def step(text: str) -> Iterator[None]:
    """Show a spinner during a step, then print how long it took."""
    begun = time.monotonic()
    with _ERRORS.status(text):
        yield
    _ERRORS.print(f"[green]✓[/] {text} [dim]{time.monotonic() - begun:.1f} s[/]")


@contextmanager
def bar(title: str, total: int | None = None) -> Iterator[Callable[[int], None]]:
    """Show one progress bar, and yield a function that advances it."""
    with progress() as bars:
        task = bars.add_task(title, total=total)
        yield lambda number: bars.advance(task, number)
