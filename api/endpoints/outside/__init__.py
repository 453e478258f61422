"""Third-party routing engines, which are queried alongside our own search."""
