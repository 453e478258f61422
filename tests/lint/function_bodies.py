"""Lint the bodies of SQL functions, which sqlfluff takes for strings. `make lint` runs this.

PostgreSQL's parser decides whether a body is valid, and sqlfluff checks the style of each query as
far as it can parse it. The functions in `older_functions.txt` predate this check and are left out.
"""

import re
import sys
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path

from pglast import parser
from sqlfluff.core import FluffConfig, Linter

from common.system.paths import REPOSITORY

LONGEST_LINE = 120
OLDER = Path(__file__).with_name("older_functions.txt")
_CREATES = re.compile(r'(?im)^\s*create\s+(?:or\s+replace\s+)?(?:function|procedure)\s+([\w."]+)')
_OUR_TYPES = re.compile(
    r"\b(?:(?:analytics|api|core|ops|partman|public|routing|tasks)\.[\w.]+(?:%(?:row)?type)?"
    r"|(?:geometry|geography|box2d|hstore)\b(?: ?\(\w+, ?\d+\))?)"
)
_QUERIES = {"select", "insert", "update", "delete", "merge", "with", "perform"}
_BEFORE_A_QUERY = {";", "(", "begin", "then", "else", "loop", "query", "in", "for"}
_NOT_FOR_BODIES = "LT02,LT08,LT09,LT10,LT12,LT13,LT14,RF01,ST09"
"""Rules that need a whole file, put each clause on its own line, or take variables for tables."""

Finding = tuple[int, str]
"""A line number and a message."""


def findings(text: str) -> list[Finding]:
    """Return what is wrong with the text of a function's file."""
    found = [
        (number, f"This line has {len(line)} characters. The limit is {LONGEST_LINE}.")
        for number, line in enumerate(text.splitlines(), 1)
        if len(line) > LONGEST_LINE
    ]
    try:
        for statement in parser.split(text, only_slices=True):
            above = text.count("\n", 0, statement.start)
            found += [(above + line, what) for line, what in _check_function(text[statement])]
    except parser.ParseError as error:
        found.append(_syntax_error(text, error))
    return sorted(found)


def _check_function(text: str) -> Iterator[Finding]:
    [raw] = parser.parse_sql(text)
    if type(raw.stmt).__name__ != "CreateFunctionStmt" or raw.stmt.sql_body:
        return
    options = {option.defname: option.arg for option in raw.stmt.options}
    language = getattr(options.get("language"), "sval", None)
    if "as" not in options or language not in ("sql", "plpgsql"):
        yield 1, "A function needs a body in the language sql or plpgsql."
        return
    body = options["as"][0].sval
    first = text.count("\n", 0, max(text.find(body), 0))
    try:
        queries = [(0, body)] if language == "sql" else list(_queries(body))
    except parser.ParseError as error:
        line, what = _syntax_error(body, error)
        yield first + line, what
        return
    found = [
        (first + body.count("\n", 0, start) + line, what)
        for start, query in queries
        for line, what in _check_query(query)
    ]
    yield from found
    if language == "plpgsql" and not found and (message := _plpgsql_error(text)):
        # The parser names no place, so find the shortest beginning that fails in the same way.
        lines = body.rstrip().split("\n")
        for count in range(1, len(lines) + 1):
            if _plpgsql_error(text.replace(body, "\n".join([*lines[:count], "{"]))) == message:
                break
        yield first + count, f"PostgreSQL cannot parse this body: {message}"


def _plpgsql_error(text: str) -> str | None:
    """Return the parser's first objection to a PL/pgSQL function.

    The parser has no catalogue, so our types are replaced by `text`, and fields by their variable.
    """
    plain = re.sub(r"\b([a-z_]\w*)(?:\.\w+)+(?![\w%.])", r"\1", _OUR_TYPES.sub("text", text))
    try:
        parser.parse_plpgsql_json(plain)
    except parser.ParseError as error:
        return error.args[0]
    return None


def _queries(body: str) -> Iterator[tuple[int, str]]:
    """Yield each outermost query of a PL/pgSQL body as plain SQL, with its offset."""
    tokens = [token for token in parser.scan(body) if not token.name.endswith("COMMENT")]
    words = [body[token.start : token.end + 1].lower() for token in tokens]
    end = 1
    for first, word in enumerate(words):
        if first >= end and word in ("create", "alter", "grant", "revoke"):
            end = _end_of_query(words, first)
        if first < end or word not in _QUERIES or words[first - 1] not in _BEFORE_A_QUERY:
            continue
        end = _end_of_query(words, first)
        start, stop = tokens[first].start, tokens[end - 1].end + 1
        query = body[start:stop]
        if targets := _into_clause(words, first, end):
            before, after = tokens[targets[0] - 1].end + 1, tokens[targets[-1]].end + 1
            breaks = "\n--" * body.count("\n", before, after)  # This keeps the line numbers.
            rest = body[after:stop]
            if not rest.startswith("\n"):
                breaks = breaks.removesuffix("--")
            query = body[start:before] + breaks + rest
        query = re.sub("(?i)^perform", "select" if query[:7].islower() else "SELECT", query)
        yield start, query


def _end_of_query(words: Sequence[str], first: int) -> int:
    depth = 0
    for index in range(first, len(words)):
        depth += (words[index] == "(") - (words[index] == ")")
        if depth < 0 or words[index] == ";" or (words[index], depth) == ("loop", 0):
            return index
    return len(words)


def _into_clause(words: Sequence[str], first: int, end: int) -> range:
    """Return the indexes of the words of PL/pgSQL's `into [strict] a, b`, which is not SQL."""
    for index in range(first, end - 1):
        if words[index] == "into" and words[index - 1] not in ("insert", "merge"):
            last = index + 1 + (words[index + 1] == "strict")
            while last + 2 < end and words[last + 1] in (",", "."):
                last += 2
            return range(index, min(last + 1, end))
    return range(0)


def _check_query(query: str) -> list[Finding]:
    try:
        parser.parse_sql(query)
    except parser.ParseError as error:
        return [_syntax_error(query, error)]
    return [
        (violation.line_no, f"{violation.rule_code()} {violation.desc()}")
        for violation in _linter().lint_string(query.rstrip() + "\n").get_violations()
    ]


def _syntax_error(text: str, error: parser.ParseError) -> Finding:
    message, offset = error.args
    return text.count("\n", 0, offset) + 1, f"PostgreSQL cannot parse this: {message}"


@cache
def _linter() -> Linter:
    excluded = FluffConfig.from_path(str(REPOSITORY)).get("exclude_rules")
    overrides = {"exclude_rules": f"{excluded},{_NOT_FOR_BODIES}", "ignore": "parsing,lexing"}
    return Linter(config=FluffConfig.from_path(str(REPOSITORY), overrides=overrides))


def problems(folder: Path, older: set[str]) -> Iterator[str]:
    """Yield a line for each finding in the files that create a function which is not `older`."""
    gone = set(older)
    for path in sorted(folder.rglob("*.sql")):
        text = path.read_text("utf-8-sig", errors="replace")
        created = set(_CREATES.findall(text))
        gone -= created
        if created - older:
            name = path.relative_to(folder.parent)
            yield from (f"{name}:{line}: {what}" for line, what in findings(text))
    for name in sorted(gone):
        yield f"{name} no longer exists. Remove it from {OLDER.relative_to(REPOSITORY)}."


if __name__ == "__main__":
    listed = {line for line in OLDER.read_text().splitlines() if not line.startswith("#")}
    sys.exit("\n".join(problems(REPOSITORY / "sql", listed)) or None)
