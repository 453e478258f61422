"""Delivery of live messages to watchers, over WebSockets and event streams."""
