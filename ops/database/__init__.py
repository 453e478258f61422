"""Database maintenance: the schema, partitions, backups, the quarantine and analysts' views."""
