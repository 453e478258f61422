"""Handle missing optional packages. Hosts that only serve requests do not install them."""

from collections.abc import Iterator
from contextlib import contextmanager

from ops.shared.errors import OperatorError


@contextmanager
def imports() -> Iterator[None]:
    """If an import in this block fails, raise OperatorError with installation advice."""
    try:
        yield
    except ModuleNotFoundError as error:
        raise OperatorError(
            f"this command needs the package {error.name}, which serving hosts do not install: "
            "run it on another machine, or run "
            "`.venv/bin/pip install -r requirements/runtime.lock` here"
        ) from error
