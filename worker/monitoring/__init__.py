"""The workers' metrics and health check."""
