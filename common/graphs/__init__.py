"""Shortest paths in memory, for the route engine and the import."""
