"""The interface by which a reader of tables finds the columns that its caller needs."""

from collections.abc import Sequence
from typing import Protocol

from ops.loading.files.errors import FileError


class Layout(Protocol):
    """A set of needed columns, by which a table's header is recognised."""

    def missing(self, header: Sequence[str]) -> list[str]:
        """Return the names of the needed columns that the header lacks."""

    def positions(self, header: Sequence[str]) -> dict[str, int]:
        """Return the 1-based position of each role's column. The role `time` holds dates."""

    def refusal(
        self, header: Sequence[str], sample: Sequence[Sequence[str]], *, is_one_of_many: bool
    ) -> FileError:
        """Return the error for a table whose header fits none of the layouts that were tried."""


def choose[T: Layout](layouts: Sequence[T], header: Sequence[str]) -> T:
    """Return the first layout that matches the header. Raises FileError if none does."""
    for one in layouts:
        if not one.missing(header):
            return one
    raise layouts[0].refusal(header, (), is_one_of_many=len(layouts) > 1)
