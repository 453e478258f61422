"""The reports that people order."""
