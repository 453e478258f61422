"""The one reader of settings files.

python-dotenv parses the lines. Its own reader would skip those that it cannot parse, and a
generated password that seems to be missing would then be replaced.
"""

import io
import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from dotenv.parser import Binding, parse_stream
from dotenv.variables import Variable, parse_variables
from pydantic_settings import BaseSettings

from common.system.edited_files import UNDECODED, read_text

_SINGLE_QUOTED = re.compile(r"[^=]*=\s*'")
_QUOTED = re.compile(r"""[^=]*=\s*['"]""")
# If a closing quote is missing, a later quote may end the value, which then holds such a line.
_SWALLOWED_LINE = re.compile(r"\n\s*(#|(export\s+)?SAFEROUTE_\w+\s*=)", re.IGNORECASE)


class SettingsFileError(Exception):
    """A line cannot be read. The message names it, but never quotes it: it may hold a secret."""


class Statement(NamedTuple):
    """A setting or a comment. `text` is as written, with the blank lines before it."""

    text: str
    name: str | None = None
    value: str = ""


class FileSettings(BaseSettings):
    """Makes pydantic take the values of a settings file from `read`."""

    def __init__(self, _env_file: Path | str | None = None, **values: Any) -> None:
        """Take each setting from `values`, the environment or the file, in this order.

        Raises SettingsFileError if a line of the file cannot be read.
        """
        super().__init__(_in_file=read(Path(_env_file)) if _env_file else {}, **values)

    @classmethod
    def settings_customise_sources(
        cls,
        settings_cls: type[BaseSettings],
        init_settings: Any,
        env_settings: Any,
        dotenv_settings: Any,
        file_secret_settings: Any,
    ) -> tuple[Any, ...]:
        """Give pydantic the file's values as we have read them, instead of letting it read."""
        in_file = init_settings.init_kwargs.pop("_in_file")
        dotenv_settings.env_vars = {name.lower(): value for name, value in in_file.items()}
        return init_settings, env_settings, dotenv_settings


def read(path: Path) -> dict[str, str]:
    """Return a file's settings, or none if it does not exist. Raises SettingsFileError."""
    return {name: value for _, name, value in statements(path) if name is not None}


def statements(path: Path) -> Iterator[Statement]:
    """Yield all parts of a file in their order. Raises SettingsFileError."""
    if not os.path.exists(path) or path.is_dir():  # noqa: PTH110 (a closed folder is no error)
        return
    variables = dict(os.environ)
    for binding in parse_stream(io.StringIO(read_text(path, "surrogateescape"))):
        text, first_line = binding.original
        if binding.key is None and not binding.error:
            yield Statement(text)
            continue
        try:
            name, value = _setting(binding)
            if not _SINGLE_QUOTED.match(text):
                value = _expanded(value, variables)
        except ValueError as problem:
            line = first_line + text.removesuffix(text.lstrip()).count("\n")
            raise SettingsFileError(f"Line {line} of {path} {problem}.") from None
        variables[name] = value
        yield Statement(text, name, value)


def _setting(binding: Binding) -> tuple[str, str]:
    """Return the name and the value. Raises ValueError if the line has a slip."""
    name, value = binding.key, binding.value
    if name is None or value is None or {"'", '"'} & set(name):
        raise ValueError(
            "cannot be read. Write it as NAME='value', and check its quotes and backslashes"
        )
    if _SWALLOWED_LINE.search(value):
        raise ValueError("lacks its closing quote. Add it")
    is_bare = not _QUOTED.match(binding.original.string)
    if is_bare and value.endswith(("'", '"')) and value.count(value[-1]) % 2:
        raise ValueError("lacks its opening quote. Add it, or put the whole value in quotes")
    if UNDECODED.search(name + value):
        raise ValueError("is in another encoding. Save the file as UTF-8")
    return name, value


def _expanded(value: str, variables: Mapping[str, str]) -> str:
    """Replace ${NAME} and ${NAME:-default}. Raises ValueError if such a name has no value."""
    parts = list(parse_variables(value))
    for part in parts:
        if isinstance(part, Variable) and part.default is None and part.name not in variables:
            raise ValueError(
                "has a ${...} that names no variable. Set it, or put the value in single quotes"
            )
    return "".join(part.resolve(variables) for part in parts)
