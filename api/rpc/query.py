"""Translate PostgREST's query-string syntax (select, filters, order) to SQL.

The syntax is described at https://docs.postgrest.org/en/stable/references/api/tables_views.html.
`relation` is the quoted SQL name of the rows being queried. PostgreSQL checks that the columns
exist, and infers each literal's type from its column. `cost_limit` counts whatever could be slow.
"""

import re
from collections.abc import Callable
from typing import NoReturn

from api.catalogue.sql import literal, quoted
from api.rpc.cost_limit import CostLimit
from api.shared.errors import RequestError

# The maximum depth of a JSON path, and of filters such as and(or(...)). It is far below the
# recursion limits of Python and PostgreSQL.
_DEPTH_LIMIT = 64
_OPERATORS = {
    "eq": "=",
    "neq": "<>",
    "gt": ">",
    "gte": ">=",
    "lt": "<",
    "lte": "<=",
    "like": "like",
    "ilike": "ilike",
    "match": "~",
    "imatch": "~*",
    "isdistinct": "is distinct from",
    "cs": "@>",
    "cd": "<@",
    "ov": "&&",
    "sl": "<<",
    "sr": ">>",
    "nxr": "&<",
    "nxl": "&>",
    "adj": "-|-",
}
_PATTERNS = ("like", "ilike", "match", "imatch")
_QUANTIFIED = ("eq", "gt", "gte", "lt", "lte", *_PATTERNS)
_SEARCHES = {
    "fts": "to_tsquery",
    "plfts": "plainto_tsquery",
    "phfts": "phraseto_tsquery",
    "wfts": "websearch_to_tsquery",
}
_STATES = ("null", "not_null", "true", "false", "unknown")
_FILTER = re.compile(
    rf"not\.|(?:in|is|{'|'.join([*_OPERATORS, *_SEARCHES])})(?:\([^)]*\))?\.",
)
_NAME = re.compile(r"[\w $]+(?:-(?!>)[\w $]+)*")
_QUOTED = re.compile(r'"((?:[^"\\]|\\.)*)"', re.DOTALL)
_QUOTED_ITEM = re.compile(_QUOTED.pattern + r"(?=[,)]|$)", re.DOTALL)
_ESCAPED = re.compile(r"\\(.)", re.DOTALL)
_ARROW = re.compile(r"->>?")
_INDEX = re.compile(r"-?\d+(?=->|::|[.,)]|$)")
_ALIAS = re.compile(r":(?!:)")
_CAST = re.compile(r"[\w $]+(?:\[\])?")
_ITEM = re.compile(r"[^,)]*")
_ARRAY = re.compile(r"\{[^{}]*\}")
_ELEMENT = re.compile(rf'\s*+(?:{_QUOTED.pattern}\s*|((?:[^{{}}",\\]|\\.)++))', re.DOTALL)
"""An element of an array as PostgreSQL writes it, with or without quotation marks."""
_WORD = re.compile(r"\w+")
# Matches an aggregate such as count() or risk.sum(). Aggregates are not supported, and are
# recognised only in order to reject them.
_AGGREGATE = re.compile(r"(?:\.\w+)?\(\)")


def is_filter(text: str) -> bool:
    """Return whether a query-string value is a filter, as opposed to an argument."""
    return _FILTER.match(text) is not None


class _Scanner:
    """A left-to-right parser. Syntax errors raise PGRST100."""

    def __init__(self, relation: str, text: str, what: str, cost_limit: CostLimit) -> None:
        self.relation = relation
        self.cost_limit = cost_limit
        self._text = text
        self._what = what
        self._at = 0

    def take(self, pattern: re.Pattern[str]) -> re.Match[str] | None:
        """Consume and return a match at the current position, or return None."""
        found = pattern.match(self._text, self._at)
        if found is not None:
            self._at = found.end()
        return found

    def skip(self, mark: str) -> bool:
        """Consume `mark` if it comes next, and return whether it did."""
        if self._text.startswith(mark, self._at):
            self._at += len(mark)
            return True
        return False

    def need(self, mark: str) -> None:
        """Consume `mark`, or fail."""
        if not self.skip(mark):
            self.fail(f'"{mark}"')

    def rest(self) -> str:
        """Consume and return the remaining text."""
        at, self._at = self._at, len(self._text)
        return self._text[at:]

    def end(self, expected: str = "end of input") -> None:
        """Fail if any text remains."""
        if self._at < len(self._text):
            self.fail(expected)

    def fail(self, expected: str) -> NoReturn:
        """Raise a syntax error at the current position."""
        found = self._text[self._at : self._at + 1]
        unexpected = f'"{found}"' if found else "end of input"
        raise RequestError(
            400,
            "PGRST100",
            f'"failed to parse {self._what} ({self._text})" (line 1, column {self._at + 1})',
            f"unexpected {unexpected} expecting {expected}",
        )

    def name(self) -> str:
        """Read a column name, which may be quoted."""
        inside = self.take(_QUOTED)
        if inside is not None:
            return _ESCAPED.sub(r"\1", inside[1])
        found = self.take(_NAME)
        if found is None or not found[0].strip():
            self.fail("field name (* or [a..z0..9_$])")
        return found[0].strip()

    def column(self) -> tuple[str, str]:
        """Read a column with an optional JSON path. Return its SQL and its output name."""
        name = self.name()
        sql = f"{self.relation}.{quoted(name)}"
        if self._text.startswith("->", self._at):
            self.cost_limit.count_copy()
            sql = f"to_jsonb({sql})"
        depth = 0
        while (arrow := self.take(_ARROW)) is not None:
            if (depth := depth + 1) > _DEPTH_LIMIT:
                self.fail(f"at most {_DEPTH_LIMIT} levels")
            index = self.take(_INDEX)
            if index is not None:
                sql += f"{arrow[0]}{index[0]}"
            else:
                name = self.name()
                sql += f"{arrow[0]}{literal(name)}"
        return sql, name

    def listed[Found](self, read: Callable[[], Found]) -> list[Found]:
        """Read a comma-separated list, calling `read` for each item."""
        found = [read()]
        while self.skip(","):
            found.append(read())
        return found

    def all[Found](self, read: Callable[[], Found]) -> list[Found]:
        """Read a comma-separated list that must extend to the end of the text."""
        found = self.listed(read)
        self.end('"," or end of input')
        return found


def columns(relation: str, text: str, cost_limit: CostLimit) -> str:
    """Translate the `select` parameter to an SQL select list."""
    if not text:
        return ""  # An empty `select` returns rows without columns.
    scanner = _Scanner(relation, text, "select parameter", cost_limit)

    def one() -> str:
        if scanner.skip("*"):
            cost_limit.count_selected("*")
            return f"{relation}.*"
        sql, name = scanner.column()
        if scanner.take(_ALIAS):
            sql, _ = scanner.column()
        cost_limit.count_selected(sql)
        if scanner.skip("::"):
            sql = _cast(scanner, sql)
        if scanner.take(_AGGREGATE):
            raise RequestError(400, "PGRST123", "Use of aggregate functions is not allowed")
        if scanner.skip("("):
            raise RequestError(
                400,
                "PGRST200",
                f"Could not find a relationship between {relation} and '{name}' in the schema "
                "cache",
                "Embedding other tables in `select` is not supported.",
            )
        return f"{sql} as {quoted(name)}"

    return ", ".join(scanner.all(one))


def names(text: str) -> list[str]:
    """Parse the `columns` parameter: the keys of the JSON body that are used as arguments."""
    scanner = _Scanner("", text, "columns parameter", CostLimit())
    return scanner.all(scanner.name)


def order(relation: str, text: str, cost_limit: CostLimit) -> str:
    """Translate the `order` parameter to an SQL ORDER BY list."""
    scanner = _Scanner(relation, text, "order", cost_limit)

    def one() -> str:
        sql, _ = scanner.column()
        for choices in (("asc", "desc"), ("nullsfirst", "nullslast")):
            for word in choices:
                if scanner.skip(f".{word}"):
                    sql += f" {word.replace('nulls', 'nulls ')}"
                    break
        return sql

    return ", ".join(scanner.all(one))


def condition(relation: str, name: str, text: str, cost_limit: CostLimit) -> str:
    """Translate a filter such as `risk=gt.4` to an SQL condition."""
    column, _ = _Scanner(relation, name, "tree path", cost_limit).column()
    scanner = _Scanner(relation, text, "filter", cost_limit)
    found = _operation(scanner, column, lambda scanner: scanner.rest())
    scanner.end()
    return found


def logic(relation: str, name: str, text: str, cost_limit: CostLimit) -> str:
    """Translate an `and`, `or`, `not.and` or `not.or` parameter to an SQL condition."""
    scanner = _Scanner(relation, text, "logic tree", cost_limit)
    is_not, operator = name.startswith("not."), name.removeprefix("not.")
    found = _joined(scanner, operator, 0)
    scanner.end()
    return f"not {found}" if is_not else found


def _joined(scanner: _Scanner, operator: str, depth: int) -> str:
    if depth > _DEPTH_LIMIT:
        scanner.fail(f"at most {_DEPTH_LIMIT} levels")

    def one() -> str:
        for word in ("and", "or"):
            for mark, sign in ((f"{word}(", ""), (f"not.{word}(", "not ")):
                if scanner.skip(mark):
                    scanner._at -= 1
                    return sign + _joined(scanner, word, depth + 1)
        column, _ = scanner.column()
        scanner.need(".")
        return _operation(scanner, column, _item)

    scanner.need("(")
    found = scanner.listed(one)
    scanner.need(")")
    return f"({f' {operator} '.join(found)})"


def _item(scanner: _Scanner) -> str:
    """Read one list item: a quoted string, an array, or the text up to a comma or parenthesis."""
    inside = scanner.take(_QUOTED_ITEM)
    if inside is not None:
        return _ESCAPED.sub(r"\1", inside[1])
    found = scanner.take(_ARRAY) or scanner.take(_ITEM)
    return found[0] if found else ""


def _operation(scanner: _Scanner, column: str, value: Callable[[_Scanner], str]) -> str:
    """Translate an operation such as `not.eq.5` on a column to SQL. `value` reads the operand."""
    is_not = scanner.skip("not.")
    word = scanner.take(_WORD)
    operator = word[0] if word else ""
    modifier = None
    if scanner.skip("("):
        inside = scanner.take(_WORD)
        modifier = inside[0] if inside else ""
        scanner.need(")")
    scanner.need(".")
    found = _comparison(scanner, column, operator, modifier, value)
    return f"not ({found})" if is_not else found


def _comparison(
    scanner: _Scanner,
    column: str,
    operator: str,
    modifier: str | None,
    value: Callable[[_Scanner], str],
) -> str:
    if operator in _SEARCHES:
        language = f"{literal(modifier)}, " if modifier else ""
        scanner.cost_limit.count_pattern(words := value(scanner))
        search = f"{_SEARCHES[operator]}({language}{literal(words)})"
        return f"to_tsvector({language}{column}::text) @@ {search}"
    if operator == "in" and modifier is None:
        scanner.need("(")
        if scanner.skip(")"):
            return "false"
        listed = ", ".join(literal(text) for text in scanner.listed(lambda: _item(scanner)))
        scanner.need(")")
        return f"{column} in ({listed})"
    if operator == "is" and modifier is None:
        state = value(scanner).lower()
        if state not in _STATES:
            scanner.fail("null, not_null, true, false or unknown")
        return f"{column} is {state.replace('_', ' ')}"
    if operator not in _OPERATORS or (modifier is not None and operator not in _QUANTIFIED):
        scanner.fail("operator (eq, gt, ...)")
    text = value(scanner)
    if modifier not in (None, "any", "all"):
        scanner.fail("any or all")
    if operator not in _PATTERNS:
        operand = literal(text)
    elif modifier is None:
        operand = _pattern(operator, text, scanner.cost_limit)
    else:
        # Write the array ourselves, so that PostgreSQL runs exactly what we have checked.
        patterns = (_pattern(operator, each, scanner.cost_limit) for each in _elements(text))
        operand = f"array[{', '.join(patterns)}]::text[]"
    if modifier is not None:
        operand = f"{modifier} ({operand})"
    return f"{column} {_OPERATORS[operator]} {operand}"


def _pattern(operator: str, text: str, cost_limit: CostLimit) -> str:
    """Count a pattern, and return it as an SQL literal."""
    is_regular = operator in ("match", "imatch")
    cost_limit.count_pattern(text, is_regular=is_regular)
    return literal(text if is_regular else text.replace("*", "%"))


def _elements(array: str) -> list[str]:
    """Parse an array of texts, such as `{a*,"b,c"}`."""
    scanner = _Scanner("", array.strip(), "list of patterns", CostLimit())

    def one() -> str:
        found = scanner.take(_ELEMENT) or scanner.fail("a pattern")
        return _ESCAPED.sub(r"\1", found[2].rstrip() if found[1] is None else found[1])

    scanner.need("{")
    elements = []
    if not scanner.skip("}"):
        elements = scanner.listed(one)
        scanner.need("}")
    scanner.end()
    return elements


def _cast(scanner: _Scanner, sql: str) -> str:
    kind = scanner.take(_CAST)
    if kind is None:
        scanner.fail("letter or digit")
    return f"cast({sql} as {kind[0].strip()})"
