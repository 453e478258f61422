"""Simulated people who use the local profile: `demo walk`, `demo analyze` and the playground."""
