"""`saferoute install`: install Safe Route on an existing PostgreSQL and Redis."""
