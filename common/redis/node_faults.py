"""Keep track of the Redis masters that answer pings, but cannot do all that we need."""

from collections.abc import Collection


class NodeFaults:
    """The masters that had one kind of fault at their last check."""

    def __init__(self) -> None:
        self._sentences: dict[str, str] = {}

    @property
    def sentences(self) -> list[str]:
        """One sentence for an operator about each of these masters."""
        return list(self._sentences.values())

    def keep_only(self, masters: Collection[str]) -> None:
        """Forget the nodes that are no longer masters."""
        self._sentences = {node: text for node, text in self._sentences.items() if node in masters}
