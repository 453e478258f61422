"""Database upkeep: the schema, partitions, backups, the quarantine and the analysts' views."""
