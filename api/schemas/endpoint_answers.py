"""Response schemas for the browsers, devices and webhooks that alerts are sent to."""

from typing import Any

from api.schemas.shapes import ID, TEXT, TIME, list_of, one_of, record, ref
from api.schemas.types import Schema, nullable

_ENDPOINT: dict[str, Any] = {
    "endpoint_id": ID,
    "channel": one_of("web_push", "webhook", "fcm"),
    "url": nullable(TEXT),
    "added_at": TIME,
}

COMPONENTS: dict[str, Schema] = {
    "Endpoint": record(**_ENDPOINT),
}

SUBJECTS: dict[str, dict[str, Schema]] = {
    "Emergency contacts": {
        "my_endpoints": list_of(ref("Endpoint")),
        "remove_endpoint": {},
        "add_browser": ref("Endpoint"),
        "add_device": ref("Endpoint"),
        "add_webhook": {"allOf": [ref("Endpoint"), record(secret=TEXT)]},
    },
}
