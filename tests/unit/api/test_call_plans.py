"""Tests the API's cache of call plans, which describe how a request calls an SQL function."""

import uuid

from api.catalogue.functions import Endpoint, Function
from api.rpc.plan import plan
from api.rpc.read import ParsedRequest


def endpoint(**more: object) -> Endpoint:
    known = {
        **{"schema": "api", "name": "f", "is_volatile": True, "is_set": False, "is_void": False},
        **{"is_json": True, "is_composite": False, "relation": "f", "types": {}},
        **{"required": frozenset(), "variadic": None, "unnamed": None, "roles": frozenset()},
    }
    row = {"endpoint_class": "sos", "is_repeatable": True}
    return Endpoint.of("f", [Function(**{**known, **more})], row)


def test_arbitrary_argument_names_do_not_grow_the_cache() -> None:
    for found in (
        endpoint(types={"message": "text", "left_out": "text[]"}),
        endpoint(unnamed="json"),
    ):
        for _ in range(10):
            named = {"message": "Help", uuid.uuid4().hex: 1}
            assert plan(found, ParsedRequest(named, "{}", b"application/json")) is not None
        assert len(found.plans) <= 1
