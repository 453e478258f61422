"""Moved."""

from common.system.findings import Finding, Level

__all__ = ["Finding", "Level"]
