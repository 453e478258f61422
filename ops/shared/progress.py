"""Progress output for long commands, on standard error."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn

_REPORT_S = 30.0


@contextmanager
def progress() -> Iterator[Progress]:
    """Show transient progress bars on a terminal. A pipe or a log gets a line every 30 seconds."""
    console = Console(stderr=True)
    bars = Progress(
        TextColumn("{task.description}"),
        BarColumn(),
        MofNCompleteColumn(),
        TimeElapsedColumn(),
        console=console,
        transient=True,
        disable=not console.is_terminal,
    )
    is_over = threading.Event()
    if bars.disable:
        threading.Thread(target=_report, args=(bars, is_over), daemon=True).start()
    try:
        with bars:
            yield bars
    finally:
        is_over.set()


def _report(bars: Progress, is_over: threading.Event) -> None:
    while not is_over.wait(_REPORT_S):
        for task in bars.tasks[-1:]:
            done = f"{task.percentage:.0f} %" if task.total else "still running"
            bars.console.out(f"{task.description}: {done}", highlight=False)


_ERRORS = Console(stderr=True, highlight=False, soft_wrap=True)


@contextmanager
def step(text: str) -> Iterator[None]:
    """Show a spinner during a step, then print how long it took.

    A pipe or a log gets a line every 30 seconds instead of the spinner.
    """
    begun, is_over = time.monotonic(), threading.Event()

    def report() -> None:
        while not is_over.wait(_REPORT_S):
            _ERRORS.out(f"{text}: still running after {time.monotonic() - begun:.0f} s")

    if not _ERRORS.is_terminal:
        threading.Thread(target=report, daemon=True).start()
    try:
        with _ERRORS.status(text):
            yield
    finally:
        is_over.set()
    _ERRORS.print(f"[green]✓[/] {text} [dim]{time.monotonic() - begun:.1f} s[/]")


@contextmanager
def bar(title: str, total: int | None = None) -> Iterator[Callable[[int], None]]:
    """Show one progress bar, and yield a function that advances it."""
    with progress() as bars:
        task = bars.add_task(title, total=total)
        yield lambda number: bars.advance(task, number)
