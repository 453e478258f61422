"""The Redis client, its failures, and the keys that several programs share."""
