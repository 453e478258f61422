"""The exception for errors that are shown to an operator."""


class OperatorError(Exception):
    """An expected error. `saferoute` prints its message to standard error and exits with 2."""
