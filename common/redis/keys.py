"""The names of the Redis keys that several programs share."""


def sessions_key(user_id: object) -> str:
    """Return the Redis key of a user's sessions.

    The user id is in braces (a hash tag), so that all keys of that user are on the same cluster
    node.
    """
    return f"sessions:{{{user_id}}}"


def last_key(topic: str) -> str:
    """Return the key that holds a journey's newest position."""
    return f"last:{{{topic}}}"
