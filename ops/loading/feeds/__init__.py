"""Feeds: download crimes and maps from their publishers, and keep them fresh."""
