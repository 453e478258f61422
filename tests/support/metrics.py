"""Read and parse the Prometheus metrics of a running API."""

import httpx
from prometheus_client.parser import text_string_to_metric_families

from tests.support.serving import Api


def samples(api: Api) -> dict[tuple[str, frozenset[tuple[str, str]]], float]:
    families = text_string_to_metric_families(httpx.get(f"{api.admin}/metrics").text)
    return {
        (sample.name, frozenset(sample.labels.items())): sample.value
        for family in families
        for sample in family.samples
    }


def answered(api: Api, function: str, status: str) -> float:
    labels = frozenset({("function", function), ("status", status)})
    return samples(api).get(("saferoute_request_duration_seconds_count", labels), 0)


def in_flight(api: Api) -> float:
    return samples(api)["saferoute_requests_in_flight", frozenset()]
