"""A watcher's position in a topic, used to drop duplicates and to resume."""

from saferoute_client.messages import JourneyAlert, Message, Snapshot, State


class Cursor:
    """The position in one topic. A message counts as delivered once `admits` accepts it."""

    def __init__(self, seq: int | None = None) -> None:
        """Resume after `seq`. Without it, start with everything that the gateway has stored."""
        self.seq = seq
        """The seq of the last delivered alert or position, from which to resume."""
        # States have their own seq, because it comes from the server's clock, while that of
        # positions comes from the phone's.
        self._state_seq = 0

    def admits(self, message: Message) -> bool:
        """Return whether the message is new, and advance the cursor if it is."""
        if isinstance(message, JourneyAlert):
            return True
        if isinstance(message, Snapshot):
            self.seq = max(self.seq or 0, message.seq)
            self._state_seq = max(self._state_seq, message.state_seq)
            return True
        if isinstance(message, State):
            is_news = message.seq > self._state_seq
            self._state_seq = max(self._state_seq, message.seq)
            return is_news
        if self.seq is not None and message.seq <= self.seq:
            return False
        self.seq = message.seq
        return True
