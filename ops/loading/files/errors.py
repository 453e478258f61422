"""The error of a file that cannot be read."""

from ops.shared.errors import OperatorError


class FileError(OperatorError):
    """One file cannot be read. The command's other files can still be imported."""
