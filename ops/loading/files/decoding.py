"""Decode a file's text, which is UTF-8 unless the operator names another encoding."""

import codecs
import io
from collections.abc import Generator
from functools import partial
from typing import IO, Annotated, cast

from typer import Option

from ops.loading.files.errors import FileError
from ops.shared.errors import OperatorError

LONGEST_LINE = 1_000_000
# An error handler leaves this lone surrogate for each bad byte. A strict decoder would raise its
# error for a whole block of the file, and the line would not be known.
_UNDECODED = "\udcff"
_MARK_ERRORS = "saferoute.mark"
codecs.register_error(_MARK_ERRORS, lambda e: (_UNDECODED, cast("UnicodeDecodeError", e).end))


class EncodingError(FileError):
    """A file's text is not in the encoding in which it was read."""

    def __init__(self, encoding: str | None, where: str) -> None:
        """Name the place of the fault, such as "line 2", and the option that mends it."""
        super().__init__(
            f"is not in the encoding {encoding or 'UTF-8'}: see {where}. Save it as UTF-8, or name "
            "its encoding, such as --encoding windows-1252 for Western European text, or "
            "--encoding utf-16 for Excel's Unicode Text"
        )


def _known(encoding: str | None) -> str | None:
    try:
        "".encode("utf-8" if encoding is None else encoding)
    except LookupError, UnicodeError:
        raise OperatorError(
            f"--encoding {encoding} is not known: try a name such as windows-1252"
        ) from None
    return encoding


Encoding = Annotated[
    str | None,
    Option(
        callback=_known,
        help="The encoding of text that is not UTF-8, such as windows-1252 or utf-16.",
    ),
]


def lines(stream: IO[bytes], encoding: str | None) -> Generator[str]:
    """Yield each line with its line end, in pieces of at most LONGEST_LINE characters.

    Raises EncodingError at the first line that cannot be decoded, or that has a NUL.
    """
    text = io.TextIOWrapper(
        cast("io.BufferedReader", stream), encoding or "utf-8-sig", _MARK_ERRORS, newline=""
    )
    number = 1
    try:
        for line in iter(partial(text.readline, LONGEST_LINE), ""):
            if _UNDECODED in line:
                raise EncodingError(encoding, f"line {number}")
            if "\0" in line:
                raise FileError(
                    f"is not a text file, or is damaged: line {number} has NUL bytes. Save it as "
                    "UTF-8. If it is Unicode Text, add --encoding utf-16"
                )
            yield line
            number += line.endswith(("\n", "\r"))
    except UnicodeError as error:  # The codecs utf-16 and utf-32 need a byte order mark.
        stream.seek(0)
        if b"\0" not in stream.read(100):  # Any separator or digit has a NUL in these encodings.
            raise EncodingError(encoding, f"line {number}") from error
        raise FileError(
            f"is not in the encoding {encoding}: line {number} has no byte order mark. Save it as "
            "UTF-8, or name the byte order, as in --encoding utf-16-le"
        ) from error
    finally:
        if not stream.closed:
            text.detach()  # Detach, so that the wrapper does not close the caller's stream.


def letters(head: bytes) -> str:
    """Return the ASCII characters among a file's first bytes, which show its format.

    They are the same in all usual encodings, so a format is recognised before its text is decoded.
    """
    return head.replace(b"\0", b"").decode("ascii", "ignore")
