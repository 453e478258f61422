"""The limit on which the route engine and its clients agree."""

LONGEST_REQUEST = 2**23
"""The size limit of a request in bytes. A request may list tens of thousands of edges to avoid."""
