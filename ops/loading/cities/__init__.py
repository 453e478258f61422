"""Manage the imported cities: `saferoute cities`."""
