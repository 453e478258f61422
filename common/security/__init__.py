"""TLS, and the keys that sign our tokens."""
