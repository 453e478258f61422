"""Write the Python client's types from docs/reference/openapi.json. `make clients` runs this."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

PACKAGE = Path(__file__).parent / "saferoute_client"
DOCUMENT = PACKAGE.parents[2] / "docs/reference/openapi.json"
_NOTICE = "Generated from OpenAPI by `make clients`. Do not edit."
_OPTIONS = (
    *("--input-file-type", "openapi", "--output-model-type", "typing.TypedDict"),
    *("--target-python-version", "3.14", "--no-use-closed-typed-dict", "--formatters", "builtin"),
    *("--enum-field-as-literal", "all", "--strict-nullable", "--disable-future-imports"),
    *("--custom-file-header", f'"""Arguments and answers. {_NOTICE}"""'),
)
_STUB = f"""# {_NOTICE}
# fmt: off
# ruff: noqa: E501
from typing import Literal, Unpack, overload

from saferoute_client import schemas as s
from saferoute_client.calls import CallOptions, Calls

class Functions:
    _calls: Calls
"""


def _run(program: str, *arguments: str, text: str) -> str:
    command = [str(Path(sys.executable).with_name(program)), *arguments]
    return subprocess.check_output(command, input=text, text=True, cwd=PACKAGE)


def _json_schema(part: dict[str, Any]) -> Any:
    return part.get("content", {}).get("application/json", {}).get("schema")


def files() -> dict[Path, str]:
    """Return the text of each generated file."""
    # Undo api/openapi/portable.py, because Python can express the exact types.
    document = json.loads(DOCUMENT.read_text(), object_hook=lambda part: part.get("x-exact", part))
    schemas, stub = document["components"]["schemas"], _STUB
    for path, item in document["paths"].items():
        name = path.rpartition("/")[2]
        title = name.title().replace("_", "").replace("-", "")
        body = _json_schema(item.get("post", {}).get("requestBody", {}))
        if path in ("/auth/codes", "/auth/sign-up", "/auth/sign-in"):
            schemas[f"{title}Form"] = body
        if not path.startswith("/rpc/"):
            continue
        given, result = "dict[str, None] = ...", "None"
        if body and body["properties"]:
            schemas[f"{title}Arguments"] = body
            given = f"s.{title}Arguments" + ("" if body.get("required") else " = ...")
        if answer := _json_schema(item["post"]["responses"].get("200", {})):
            result = "s." + answer.get("$ref", f"{title}Answer").rpartition("/")[2]
            schemas.setdefault(result.removeprefix("s."), answer)
        stub += (
            f'    @overload\n    async def call(self, name: Literal["{name}"], given: {given}, '
            f"**options: Unpack[CallOptions]) -> {result}: ...\n"
        )
    for name, function in (("Trip", "StartJourney"), ("Checks", "WatchJourney")):
        schemas[name] = _without(schemas[f"{function}Arguments"], "journey_id")
    schemas["Sos"] = _without(schemas["RaiseSosArguments"], "alert_id")
    schemas["Fix"] = {**schemas["Point"], "required": ["lon", "lat"]}
    types = _run("datamodel-codegen", *_OPTIONS, text=json.dumps({**document, "paths": {}}))
    return {
        PACKAGE / "schemas.py": _run("ruff", "format", "-", text=types),
        PACKAGE / "functions.pyi": stub,
    }


def _without(schema: dict[str, Any], key: str) -> dict[str, Any]:
    """Return the arguments of a function without the id that the client supplies."""
    return {
        "type": "object",
        "properties": {name: each for name, each in schema["properties"].items() if name != key},
        "required": [name for name in schema.get("required", ()) if name != key],
    }


if __name__ == "__main__":
    for file, content in files().items():
        file.write_text(content)
