"""How a call to an outside service fails, which decides whether it is tried again."""


class TryAgainError(Exception):
    """A temporary failure. The provider may or may not have received the message."""

    def __init__(
        self,
        reason: str,
        retry_after_s: float | None = None,
        *,
        is_limit: bool = False,
        is_account_problem: bool = False,
    ) -> None:
        """Create the error.

        `reason` is stored in the database, so it must not contain the recipient's address.
        `retry_after_s` is the delay that the provider asked for.
        `is_limit` means that the provider is up but rate-limits us.
        `is_account_problem` means that an operator must fix our account. The failure then does not
        use up one of the message's attempts.
        """
        super().__init__(reason)
        self.reason = reason
        self.retry_after_s = retry_after_s
        self.is_limit = is_limit
        self.is_account_problem = is_account_problem


class HeldBackError(TryAgainError):
    """We did not call the provider, because its circuit breaker is open or a limit is reached."""


class UnavailableError(TryAgainError):
    """The provider is down and has not taken the message, so a retry cannot duplicate it."""


class TakenLaterError(TryAgainError):
    """The provider deferred this message but accepts others. The circuit breaker therefore does not
    count this error as a failure of the provider.
    """


class SenderRefusedError(TryAgainError):
    """The provider refused us for this message, and may or may not do so for others.

    It counts as a failure of the provider, but `retry_after_s` delays only this message. Otherwise
    one recipient's domain could hold back everybody's sign-in codes.
    """


class RefusedError(Exception):
    """A permanent failure. The message must not be retried."""

    def __init__(self, reason: str) -> None:
        """`reason` is stored in the database, so it must not contain the recipient's address."""
        super().__init__(reason)
        self.reason = reason


class DeadAddressError(RefusedError):
    """The recipient's number or mailbox does not exist, or cannot take such a message."""


class BlockedError(RefusedError):
    """The recipient has blocked our sender at the provider, for example by replying STOP."""

    def __init__(self, reason: str, sender: str) -> None:
        """Create the error. `reason` must not contain the recipient's address. `sender` is our
        configured sender that the recipient has blocked.
        """
        super().__init__(reason)
        self.sender = sender
