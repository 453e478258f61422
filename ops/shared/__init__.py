"""Code that all commands share: errors, output, settings and database sessions."""
