"""Generators for the reference pages of the manual."""
