"""Layers of closures, lamps and help points."""
