"""Installs the schema from `sql/`, and updates it with `migrations/`."""
