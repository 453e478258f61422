"""`saferoute check`: the go-live checklist and health check, on any kind of installation."""

from ops.deployment.checklist.command import check, show
from ops.deployment.checklist.runner import findings

__all__ = ["check", "findings", "show"]
