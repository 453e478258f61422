"""Simulated people who use the local installation: `saferoute demo walk` and `analyze`."""
