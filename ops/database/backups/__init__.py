"""Database backups and point-in-time recovery."""
