"""Continue an alert's trace through the queue, the task and each call to a provider.

The trace's id comes from the alert's row and not from the task, so it also reaches retries, later
tiers and tasks that `sweep` has queued again. Spans contain no addresses, texts or error messages.
"""

import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass
from functools import cache
from typing import TYPE_CHECKING, Any

from common.settings import settings
from common.system import tracing
from worker.channels import Client, Message, Sent

if TYPE_CHECKING:
    from common.system.spans import Tracer

Attempt = Callable[[float], None]


@cache
def tracer() -> Tracer | None:
    """Return this process's tracer, or None if tracing is off."""
    return tracing.start("saferoute-worker", settings().otlp_endpoint)


def traced_attempt(claim: Mapping[str, Any], begun: float, attempt: Attempt) -> Attempt:
    """Give an attempt its spans. `begun` is the monotonic time at which its task began."""
    if (spans := tracer()) is None:
        return attempt
    begun_ns = time.time_ns() - int((time.monotonic() - begun) * 1e9)
    due_ns = begun_ns - int(claim.get("waited_s", 0) * 1e9)
    parent = claim.get("traceparent")
    attributes = {
        "saferoute.delivery_id": claim["delivery_id"],
        "saferoute.tier": claim.get("tier", 0),
        "saferoute.attempt": claim["attempts"],
    }

    def traced(lease_begun: float) -> None:
        with (
            spans.span(
                "queue alarm", "PRODUCER", {}, parent=parent, start_ns=due_ns, end_ns=begun_ns
            ),
            spans.span(f"deliver {claim['channel']}", "CONSUMER", attributes, start_ns=begun_ns),
        ):
            attempt(lease_begun)

    return traced


def traced_client(provider: str, client: Client) -> Client:
    """Give a provider's calls their spans, if they are part of a traced attempt."""
    return client if (spans := tracer()) is None else _TracedClient(spans, provider, client)


@dataclass(frozen=True)
class _TracedClient:
    spans: Tracer
    provider: str
    client: Client

    def send(self, message: Message) -> Sent:
        with self._span("send"):
            return self.client.send(message)

    def find(self, message: Message) -> Sent | None:
        with self._span("find"):
            return self.client.find(message)

    def _span(self, action: str) -> AbstractContextManager[object]:
        if not self.spans.is_recording():
            return nullcontext()
        return self.spans.span(f"{action} {self.provider}", "CLIENT", {})
