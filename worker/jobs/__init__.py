"""The tasks that send messages, watch walks and keep the platform in order."""
