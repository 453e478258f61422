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
_NAME = r"(?:SAFEROUTE|PGBACKREST)_\w+"
_NAMES = re.compile(rf"^\W*(?:\w+\s+)?({_NAME})|\b({_NAME})\s*=", re.IGNORECASE)


class SettingsFileError(Exception):
    """A line cannot be read. The message names it, but never quotes it: it may hold a secret."""


class Statement(NamedTuple):
    """A setting, comment or unreadable line. `text` is as written, with blank lines before it."""

    text: str
    name: str | None = None
    value: str = ""
    slip: str = ""
    """Why the line cannot be read, if so."""


class FileSettings(BaseSettings):
    """Makes pydantic take the values of a settings file from `read`."""

    def __init__(
        self, _env_file: Path | str | Mapping[str, str] | None = None, **values: Any
    ) -> None:
        """Take each setting from `values`, the environment or the file, in this order.

        `_env_file` is the file's path or its settings. Raises SettingsFileError if a line of the
        file cannot be read.
        """
        in_file = read(Path(_env_file)) if isinstance(_env_file, Path | str) else _env_file
        super().__init__(_in_file=in_file or {}, **values)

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
    return {each.name: each.value for each in statements(path) if each.name is not None}


def statements(path: Path) -> Iterator[Statement]:
    """Yield all parts of a file in their order. Raises SettingsFileError."""
    for part in parts(path):
        if part.slip:
            raise SettingsFileError(part.slip)
        yield part


def parts(path: Path) -> Iterator[Statement]:
    """Yield all parts of a file in their order, including the lines that cannot be read.

    A slip costs only its own line, even if a missing quote makes its value run over later ones.
    """
    if not os.path.exists(path) or path.is_dir():  # noqa: PTH110 (a closed folder is no error)
        return
    variables = dict(os.environ)
    whole, start = read_text(path, "surrogateescape"), 0
    while start < len(whole):
        binding = next(parse_stream(io.StringIO(whole[start:])))
        text = binding.original.string
        try:
            part = _statement(binding, variables)
        except ValueError as problem:
            blank = text.removesuffix(text.lstrip())
            line = (whole[:start] + blank).count("\n") + 1
            text = blank + "".join(text.lstrip().partition("\n")[:2])
            part = Statement(text, slip=f"Line {line} of {path} {problem}.")
        if part.name is not None:
            variables[part.name] = part.value
        start += len(text)
        yield part


def names_in(line: str) -> list[str]:
    """Return the settings that an unreadable line was probably meant to set, in upper case."""
    return [(first or later).upper() for first, later in _NAMES.findall(line)]


def _statement(binding: Binding, variables: Mapping[str, str]) -> Statement:
    """Return a comment, or a setting with its variables replaced. Raises ValueError."""
    text = binding.original.string
    if binding.key is None and not binding.error:
        return Statement(text)
    name, value = _setting(binding)
    is_literal = _SINGLE_QUOTED.match(text)
    return Statement(text, name, value if is_literal else _expanded(value, variables))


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
    pieces = list(parse_variables(value))
    for part in pieces:
        if isinstance(part, Variable) and part.default is None and part.name not in variables:
            raise ValueError(
                "has a ${...} that names no variable. Set it, or put the value in single quotes"
            )
    return "".join(part.resolve(variables) for part in pieces)
