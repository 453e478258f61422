"""The PGRST202 error (no matching function), with a hint at the function that was meant."""

from difflib import get_close_matches

from api.catalogue.cache import Contents
from api.catalogue.functions import Function
from api.rpc.body import JSON_TYPE
from api.rpc.read import ParsedRequest
from api.shared.errors import RequestError

_MIN_SIMILARITY = 0.6
# Compare at most this many names and characters, so that a typo cannot block the event loop.
_MAX_CANDIDATES = 500
_MAX_COMPARED = 200


def not_found(
    contents: Contents, schema: str, name: str, request: ParsedRequest, role: str
) -> RequestError:
    """Return the 404 error for a call that matches no function.

    If `request` has a content type, the error also says that we looked for a function that takes
    the whole request body as its only, unnamed parameter.
    """
    called, given = f"{schema}.{name}", ", ".join(sorted(request.named))
    content_type = request.content_type
    whole = content_type and content_type.decode().rpartition("/")[2]
    is_named = content_type in (None, JSON_TYPE)
    if is_named:
        message = f"{called}({given})" if given else f"{called} without parameters"
        searched = (
            f"with parameter{'s' if ',' in given else ''} {given}"
            if given
            else "without parameters"
        )
        if content_type is not None:
            searched += " or with a single unnamed json/jsonb parameter"
    else:
        kind = {"plain": "text", "octet-stream": "bytea"}.get(whole or "", whole)
        message, searched = called, f"with a single unnamed {kind} parameter"
    return RequestError(
        404,
        "PGRST202",
        f"Could not find the function {message} in the schema cache",
        f"Searched for the function {called} {searched}, but no matches were found in the schema "
        "cache.",
        request.hint or (_suggestion(contents, schema, name, given, role) if is_named else None),
    )


def _suggestion(contents: Contents, schema: str, name: str, given: str, role: str) -> str | None:
    """Suggest the most similar function that this role may call."""
    endpoints = contents.endpoints.get(schema, {})
    same = endpoints.get(name)
    if same is not None:
        known = {
            _signature(function): function for function in same.functions if role in function.roles
        }
        # Optional parameters make a signature unlike even a nearly correct call, so any similarity
        # will do. The exception is a lone JSON parameter, for which PostgREST gives no hint.
        takes_document = all(
            len(each.types) == len(each.json_names) == 1 for each in known.values()
        )
        cutoff = _MIN_SIMILARITY if takes_document else 0
        alike = get_close_matches(f"({given[:_MAX_COMPARED]})", known, 1, cutoff)
        return (
            f"Perhaps you meant to call the function {schema}.{name}{alike[0]}" if alike else None
        )
    usable = [
        other
        for other, endpoint in list(endpoints.items())[:_MAX_CANDIDATES]
        if any(role in function.roles for function in endpoint.functions)
    ]
    alike = get_close_matches(name[:63], usable, 1, _MIN_SIMILARITY)
    return f"Perhaps you meant to call the function {schema}.{alike[0]}" if alike else None


def _signature(function: Function) -> str:
    return f"({', '.join(function.types)})"
