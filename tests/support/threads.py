"""Runs functions of a test concurrently, and raises their exceptions in the test."""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event

Tasks = Sequence[Callable[[], object]]


@contextmanager
def in_background(tasks: Tasks, stop: Event | None = None) -> Iterator[None]:
    """Run each task in a thread. When the block ends, set `stop` and wait for the tasks."""
    with ThreadPoolExecutor(len(tasks)) as pool:
        futures = [pool.submit(task) for task in tasks]
        try:
            yield
        finally:
            if stop:
                stop.set()
            for future in futures:
                future.result()


def run_together(tasks: Tasks) -> None:
    """Run each task in a thread, and wait for all of them."""
    with in_background(tasks):
        pass
