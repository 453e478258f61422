"""Start tracing, without letting a problem with it stop the process."""

import logging
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from common.system.spans import Tracer

_LOG = logging.getLogger("saferoute.tracing")


def start(service: str, endpoint: str | None) -> Tracer | None:
    """Return a tracer, or None if there is no `endpoint` or OpenTelemetry cannot be started."""
    if not endpoint:
        return None
    try:
        from common.system.spans import Tracer

        return Tracer(service, endpoint)
    except Exception as error:
        _LOG.warning(
            "[tracing.unavailable] SAFEROUTE_OTLP_ENDPOINT is set, but tracing could not start "
            "(%s). Running without it. Install the extra `telemetry`, and check any OTEL_ "
            "variables.",
            type(error).__name__,
        )
        return None
