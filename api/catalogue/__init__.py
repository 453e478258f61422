"""What the API knows of the database's functions, errors and limits."""
