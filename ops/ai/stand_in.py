"""A fake AI model provider for demos and tests; see `python -m ops.ai.stand_in --help`.

It implements OpenAI's chat completions, and as much of Google's Gemini API (v1beta) as the official
client needs. It is free and deterministic, and runs no model.
"""

import asyncio
import json
import socket
import time
import uuid
from collections import Counter
from collections.abc import AsyncIterator, Callable, Mapping
from dataclasses import dataclass, field
from typing import Annotated, Any

import typer
import uvicorn
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response, StreamingResponse
from starlette.routing import Route

from ops.ai.answers import (
    Reply,
    completed,
    generated,
    google_error,
    google_fault,
    openai_fault,
    tokens,
    words,
)

_HOST = "127.0.0.1"

ACCOUNT_FAULTS = {
    "no_credit": "429, the account's credit is used up",
    "unpaid": "402, the same",
    "daily_quota": "429, the quota of the day is used up",
    "country": "the caller's country is not served",
}
CALL_FAULTS = {
    "limited": "429, to be asked again after `seconds`",
    "down": "503",
    "revoked": "the key is not valid",
    **ACCOUNT_FAULTS,
    "refused": "400, whatever is asked",
    "hang": "no answer until the caller leaves",
    "slow": "a byte a second",
    "cut": "the connection ends in the middle of the answer",
    "truncated": "the answer ends in the middle, as if it were whole",
    "bad_json": "the model writes half of its JSON",
    "max_tokens": "the model is stopped at the limit of tokens",
    "safety": "the answer is withheld",
    "recitation": "the answer is withheld, as it is somebody else's",
    "blocked": "the question is withheld from the model",
    "fenced": "the model puts its JSON into a block of Markdown",
    "no_usage": "the answer does not tell its tokens",
    "lies": "the model chooses what no figure says",
    "think_tags": "the answer begins with an empty <think> element",
    "thinking_apart": "chat completions report thinking beside `completion_tokens`, as xAI does",
}
BATCH_FAULTS = {
    "expired": "a batch ends without answers",
    "partial": "a batch has an error in place of its first answer",
    "left_out": "a batch lacks its first answer",
    "unconfirmed": "a batch is begun, but its caller gets 504",
    "not_begun": "a batch is not begun, and its caller gets 504",
}


@dataclass
class _Fault:
    kind: str
    times: int | None = None
    """How many more requests the fault affects. If None, it affects every request until `DELETE
    /faults` is received.
    """
    seconds: float = 1


@dataclass
class _Stats:
    calls: int = 0
    answered: int = 0
    input_tokens: int = 0
    output_tokens: int = 0
    most_at_once: int = 0
    longest_s: float = 0
    batches: int = 0
    batch_requests: int = 0
    by_model: Counter[str] = field(default_factory=Counter)
    called_at: list[float] = field(default_factory=list)
    last_request: Any = None


@dataclass(frozen=True)
class _Batch:
    label: str
    begun_at: float
    answers: list[Any] | None
    """The batch's responses, or None if the batch is going to expire."""

    def job(self, name: str, takes_s: float) -> dict[str, Any]:
        if time.monotonic() < self.begun_at + takes_s:
            return _job(name, self.label, "RUNNING")
        return _job(
            name, self.label, "EXPIRED" if self.answers is None else "SUCCEEDED", self.answers
        )


class StandIn:
    """The state of one stand-in server: its statistics, faults and batches."""

    def __init__(self, latency_s: float = 0) -> None:
        """Create a stand-in that delays each response by `latency_s` seconds."""
        self._latency_s, self._batch_s = latency_s, 0.0
        self._faults: list[_Fault] = []
        self._stats = _Stats()
        self._at_once = 0
        self._batches: dict[str, _Batch] = {}

    def application(self) -> Starlette:
        """Return the ASGI application."""
        return Starlette(
            routes=[
                Route("/v1beta/models/{call}", self._google, methods=["POST"]),
                Route("/v1beta/batches", self._list_batches),
                Route("/v1beta/batches/{name}", self._batch),
                Route("/v1/chat/completions", self._openai, methods=["POST"]),
                Route("/faults", self._add_fault, methods=["POST"]),
                Route("/faults", self._end_faults, methods=["DELETE"]),
                Route("/latency", self._set_latency, methods=["POST"]),
                Route("/stats", self._show_stats),
                Route("/stats", self._reset_stats, methods=["DELETE"]),
            ]
        )

    async def _add_fault(self, request: Request) -> Response:
        try:
            fault = _Fault(**await request.json())
        except TypeError, ValueError:
            fault = _Fault("")
        if fault.kind not in CALL_FAULTS | BATCH_FAULTS:
            return JSONResponse({"kind": CALL_FAULTS | BATCH_FAULTS, "times": 1, "seconds": 1}, 400)
        self._faults.append(fault)
        return Response(status_code=204)

    async def _end_faults(self, _request: Request) -> Response:
        self._faults.clear()
        return Response(status_code=204)

    async def _set_latency(self, request: Request) -> Response:
        given = await request.json()
        self._latency_s = given.get("seconds", self._latency_s)
        self._batch_s = given.get("batch_seconds", self._batch_s)
        return Response(status_code=204)

    async def _show_stats(self, _request: Request) -> Response:
        return JSONResponse(vars(self._stats))

    async def _reset_stats(self, _request: Request) -> Response:
        self._stats = _Stats()
        return Response(status_code=204)

    async def _google(self, request: Request) -> Response:
        model, _, method = request.path_params["call"].partition(":")
        if not request.headers.get("x-goog-api-key"):
            return google_error(403, "PERMISSION_DENIED", "Calls need an API key.")
        body = await request.json()
        if method == "countTokens":
            return JSONResponse({"totalTokens": tokens(words(body["contents"]))})
        if method == "batchGenerateContent":
            return self._begin_batch(model, body["batch"])
        if method != "generateContent":
            return google_error(404, "NOT_FOUND", f"There is no method {method}.")
        return await self._respond(
            request, model, google_fault, lambda fault: generated(model, body, fault)
        )

    async def _openai(self, request: Request) -> Response:
        body = await request.json()
        return await self._respond(
            request, body["model"], openai_fault, lambda fault: completed(body, fault)
        )

    async def _respond(
        self,
        request: Request,
        model: str,
        error: Callable[[str, float], Response | None],
        reply: Callable[[str], Reply],
    ) -> Response:
        """Count a model call and respond to it, applying the next injected fault."""
        stats, fault = self._stats, self._next_fault(CALL_FAULTS)
        stats.calls += 1
        stats.by_model[model] += 1
        stats.called_at.append(time.time())
        began = time.monotonic()
        stats.last_request = await request.json()
        self._at_once += 1
        stats.most_at_once = max(stats.most_at_once, self._at_once)
        try:
            if (refusal := error(fault.kind, fault.seconds)) is not None:
                return refusal
            await asyncio.sleep(self._latency_s)
            while fault.kind == "hang" and not await request.is_disconnected():
                await asyncio.sleep(0.05)
            return _http_response(self._count(reply(fault.kind)), fault.kind)
        finally:
            self._at_once -= 1
            stats.longest_s = max(stats.longest_s, time.monotonic() - began)

    def _next_fault(self, kinds: Mapping[str, str]) -> _Fault:
        """Return the first injected fault that is one of `kinds`, and decrement its remaining uses.

        If there is no such fault, return a `_Fault` whose `kind` is the empty string.
        """
        fault = next((each for each in self._faults if each.kind in kinds), _Fault(""))
        if fault.times is not None:
            fault.times -= 1
            if fault.times <= 0:
                self._faults.remove(fault)
        return fault

    def _count(self, reply: Reply) -> Mapping[str, Any]:
        self._stats.answered += 1
        self._stats.input_tokens += reply.input_tokens
        self._stats.output_tokens += reply.output_tokens
        return reply.content

    def _begin_batch(self, model: str, batch: Mapping[str, Any]) -> Response:
        requests, name = batch["inputConfig"]["requests"]["requests"], uuid.uuid4().hex
        fault = self._next_fault(BATCH_FAULTS | ACCOUNT_FAULTS).kind
        if (refusal := google_fault(fault, 1)) is not None:
            return refusal
        timeout = google_error(504, "DEADLINE_EXCEEDED", "Deadline expired.")
        if fault == "not_begun":
            return timeout
        answers = [
            {
                "metadata": each.get("metadata", {}),
                "response": self._count(generated(model, each["request"], "")),
            }
            for each in requests
        ]
        if fault == "partial":
            del answers[0]["response"]
            detail = {"@type": "type.googleapis.com/google.rpc.DebugInfo", "detail": "internal"}
            answers[0]["error"] = {"code": 13, "message": "Internal error.", "details": [detail]}
        if fault == "left_out":
            del answers[0]
        label = batch.get("displayName", "")
        self._batches[name] = _Batch(
            label, time.monotonic(), None if fault == "expired" else answers
        )
        self._stats.batches += 1
        self._stats.batch_requests += len(requests)
        return timeout if fault == "unconfirmed" else JSONResponse(_job(name, label, "PENDING"))

    async def _list_batches(self, _request: Request) -> Response:
        return JSONResponse(
            {"operations": [each.job(name, self._batch_s) for name, each in self._batches.items()]}
        )

    async def _batch(self, request: Request) -> Response:
        name = request.path_params["name"]
        batch = self._batches.get(name)
        if batch is None:
            return google_error(404, "NOT_FOUND", "Requested entity was not found.")
        return JSONResponse(batch.job(name, self._batch_s))


def _job(name: str, label: str, state: str, answers: list[Any] | None = None) -> dict[str, Any]:
    """Describe a batch as one of Google's long-running operations."""
    metadata: dict[str, Any] = {"displayName": label, "state": f"BATCH_STATE_{state}"}
    if answers is not None:
        metadata["output"] = {"inlinedResponses": {"inlinedResponses": answers}}
    is_done = state not in ("PENDING", "RUNNING")
    return {"name": f"batches/{name}", "metadata": metadata, "done": is_done}


def _http_response(answer: Mapping[str, Any], fault: str) -> Response:
    """Build the HTTP response. The faults `slow`, `cut` and `truncated` delay or
    shorten its body.
    """
    content = json.dumps(answer).encode()
    if fault in ("slow", "cut"):
        return StreamingResponse(_slow_or_cut_body(content, fault), media_type="application/json")
    if fault == "truncated":
        content = content[: len(content) // 2]
    return Response(content, media_type="application/json")


async def _slow_or_cut_body(content: bytes, fault: str) -> AsyncIterator[bytes]:
    if fault == "cut":
        yield content[: len(content) // 2]
        raise ConnectionAbortedError
    for byte in content:
        yield bytes([byte])
        await asyncio.sleep(1)


def main(
    port: Annotated[int, typer.Option(help="Port on 127.0.0.1.")] = 18102,
    latency: Annotated[float, typer.Option(help="Seconds that each answer takes.")] = 0,
) -> None:
    """Run a stand-in for model providers on this machine.

    Inject a fault by HTTP: `curl -d '{"kind": "down", "times": 3}' 127.0.0.1:18102/faults`. Without
    `times`, it lasts until you send DELETE to that URL. An unknown kind returns the list of kinds.
    `/latency` accepts `seconds` and `batch_seconds`. `/stats` shows the number, times and tokens of
    the calls.
    """
    try:
        listener = socket.create_server((_HOST, port), backlog=1024)
    except OSError as error:
        typer.echo(f"Port {port}: {error.strerror}", err=True)
        raise typer.Exit(2) from None
    with listener:
        typer.echo(f"Playing a provider of models on http://{_HOST}:{port}")
        # Log only critical messages, because injected faults would fill the log with errors.
        config = uvicorn.Config(
            StandIn(latency).application(), log_level="critical", timeout_graceful_shutdown=1
        )
        uvicorn.Server(config).run(sockets=[listener])


if __name__ == "__main__":
    typer.run(main)
