"""Errors, metrics and other parts that every layer of the API uses."""
