"""Conformance cases: a request and its expected response."""

import base64
import json
import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import httpx
import jwt

SECRET = "reallyreallyreallyreallyverysafe"
_OTHER_SECRET = "a-secret-that-the-server-does-not-know"


class Difference(NamedTuple):
    """A deliberate difference from PostgREST's response."""

    reason: str
    expect: Mapping[str, Any]
    """Values that replace those with the same keys in the case's `expect`."""


DIFFERENCES = {
    "root-any": Difference(
        "the API describes itself in OpenAPI 3.1, not in Swagger 2.0, which cannot say what "
        "functions return",
        {"body": {"json_subset": {"openapi": "3.1.1"}}},
    ),
    "auth-anon-denied-401": Difference(
        "the hint asks for a token, where PostgREST gives none",
        {
            "body": {
                "json_subset": {
                    "code": "42501",
                    "message": "permission denied for function members_only",
                    "details": None,
                }
            }
        },
    ),
}
"""The deliberate differences, by case id."""

Config = str
"""A case's server settings as JSON; `{}` for most cases."""


@dataclass(frozen=True)
class Case:
    """One line of a case file."""

    id: str
    config: Config
    request: Mapping[str, Any]
    expect: Mapping[str, Any]

    @classmethod
    def of(cls, line: str) -> Case:
        read = json.loads(line)
        difference = DIFFERENCES.get(read["id"])
        expect = {**read["expect"], **(difference.expect if difference else {})}
        config = json.dumps(read.get("config") or {}, sort_keys=True)
        return cls(read["id"], config, read["request"], expect)

    def failures(self, client: httpx.Client) -> list[str]:
        """Send the request, and return the ways in which the response is wrong."""
        try:
            answer = client.send(self._request(client))
        except httpx.HTTPError as error:
            return [repr(error)]
        return [*self._check_status_and_headers(answer), *self._check_body(answer)]

    def _request(self, client: httpx.Client) -> httpx.Request:
        asked = self.request
        headers = {"accept": "*/*", **asked.get("headers", {})}
        scheme = headers.pop("$auth-scheme", "Bearer")
        if "jwt" in asked:
            headers["authorization"] = f"{scheme} {_token(asked['jwt'])}"
        elif "token" in asked:
            headers["authorization"] = f"Bearer {asked['token']}".strip()
        content = None
        if "json" in asked:
            headers["content-type"] = "application/json"
            content = json.dumps(asked["json"]).encode()
        elif "raw" in asked:
            raw = asked["raw"]
            headers["content-type"] = raw.get("content_type", "application/json")
            content = base64.b64decode(raw["b64"]) if "b64" in raw else raw["body"].encode()
        return client.build_request(
            asked["method"], asked["path"], headers=headers, content=content
        )

    def _check_status_and_headers(self, answer: httpx.Response) -> Iterator[str]:
        if answer.status_code != self.expect["status"]:
            yield f"status {answer.status_code}, not {self.expect['status']}: {answer.text[:200]}"
        for name, expected in self.expect.get("headers", {}).items():
            found = answer.headers.get_list(name)
            wanted = expected if isinstance(expected, list) else [expected] * (expected is not None)
            if found != wanted:
                yield f"{name} {found}, not {wanted}"

    def _check_body(self, answer: httpx.Response) -> Iterator[str]:
        expected = self.expect.get("body", {})
        if "empty" in expected and answer.content:
            yield f"a body: {answer.text[:200]}"
        if "text" in expected and answer.text != expected["text"]:
            yield f"{answer.text!r}, not {expected['text']!r}"
        if "json" in expected and _parsed(answer) != expected["json"]:
            yield f"{answer.text[:300]}, not {json.dumps(expected['json'])}"
        if "json_subset" in expected and not _contains(_parsed(answer), expected["json_subset"]):
            yield f"{answer.text[:300]} has not {json.dumps(expected['json_subset'])}"


def cases(path: Path) -> list[Case]:
    """Read the cases from a file."""
    return [Case.of(line) for line in path.read_text().splitlines() if line.strip()]


def replay(url: str, found: Iterable[Case]) -> dict[str, list[str]]:
    """Run the cases, and return the problems of each one that failed."""
    with httpx.Client(base_url=url, timeout=60) as client:
        answered = {case.id: case.failures(client) for case in found}
    return {name: failures for name, failures in answered.items() if failures}


def _token(claims: Mapping[str, Any]) -> str:
    """Return a JWT with these claims. The value `{"$now": -35}` means 35 s ago."""
    now = int(time.time())
    known = {
        name: now + value["$now"] if isinstance(value, dict) and "$now" in value else value
        for name, value in claims.items()
        if not name.startswith("$")
    }
    algorithm = claims.get("$alg", "HS256")
    if algorithm == "none":
        return jwt.encode(known, None, algorithm) + "x"
    return jwt.encode(known, jwt.Key.load(_OTHER_SECRET if "$key" in claims else SECRET, algorithm))


def _parsed(answer: httpx.Response) -> Any:
    try:
        return answer.json()
    except ValueError:
        return f"no JSON: {answer.text[:100]}"


def _contains(found: Any, expected: Any) -> bool:
    """Return whether `found` contains every member of `expected`, recursively."""
    if not isinstance(expected, dict):
        return bool(found == expected)
    return isinstance(found, dict) and all(
        name in found and _contains(found[name], value) for name, value in expected.items()
    )
