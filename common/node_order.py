"""Run `hierarchy.node_order` in a subprocess, because it holds the GIL for seconds."""

import io
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

import numpy as np
from numpy.typing import NDArray

from common.graphs import processor
from common.system.paths import REPOSITORY

Numbers = NDArray[np.int64]


@contextmanager
def computing(
    source: Numbers, target: Numbers, x: NDArray[np.float64], y: NDArray[np.float64]
) -> Iterator[Callable[[], Numbers | None]]:
    """Start the subprocess, and yield a function that waits for it and returns the node order.

    That function returns None if the subprocess failed or the processor cannot run RoutingKit. The
    subprocess is killed when the `with` block ends.
    """
    if processor.missing_feature():
        yield lambda: None
        return
    network = io.BytesIO()
    np.savez(network, source=source, target=target, x=x, y=y)
    with subprocess.Popen(
        [sys.executable, "-m", "common.node_order"],
        cwd=REPOSITORY,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as process:
        assert process.stdin is not None
        assert process.stdout is not None
        # Ignore a broken pipe, which means that the subprocess has already exited. `order` below
        # reports that failure.
        with suppress(BrokenPipeError), process.stdin as given:
            given.write(network.getbuffer())
        del network, source, target, x, y  # They would stay in memory until the block ends.
        output = process.stdout

        def order() -> Numbers | None:
            found = np.frombuffer(output.read(), np.int64)
            return None if process.wait() else found

        try:
            yield order
        finally:
            process.kill()


def main() -> None:
    """Read a network from standard input, and write its node order to standard output."""
    # Import here, so that the parent process does not load RoutingKit.
    from common.graphs.hierarchy import node_order

    network = np.load(io.BytesIO(sys.stdin.buffer.read()))
    names = ("source", "target", "x", "y")
    sys.stdout.buffer.write(node_order(*(network[name] for name in names)).tobytes())


if __name__ == "__main__":
    main()
