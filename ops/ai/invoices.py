"""Reads the invoices and usage exports of model providers, including files re-saved by Excel."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date, timedelta
from decimal import Decimal
from itertools import chain, islice
from pathlib import Path

from ops.loading.crimes.formats import Format, FormatName
from ops.loading.files import text, workbooks
from ops.loading.files.contents import most_unpacked
from ops.loading.files.errors import FileError
from ops.loading.files.headings import plain
from ops.loading.files.tables import SAMPLE_ROWS, Row, find_header

_UNIT = re.compile(r"\(([^()]*)\)\s*$")
_SYMBOLS = {"$": "USD", "€": "EUR", "£": "GBP", "¥": "JPY", "₹": "INR"}
_AROUND = re.compile(rf"[\s'’{re.escape(''.join(_SYMBOLS))}]")
"""Currency symbols and thousands separators to strip from an amount."""
_BILLING_WORDS = (
    "text|image|audio|video|short|long|input|output|token|count|thinking|cach\\w*|batch|flex|"
    "priority|global|regional|online|predictions?"
)
_GEMINI = re.compile(rf"\bgemini( (?!({_BILLING_WORDS})\b)[\w.]+)*")
_VERSION = re.compile(r"( 20\d\d ?\d\d ?\d\d| \d{3}| preview| latest| exp)+$")


@dataclass(frozen=True)
class Kind(Format):
    """A provider's export format. It is recognised by its `columns`."""

    provider: str = "openai"
    zone: str = "UTC"
    """The time zone of the provider's billing days."""
    amounts: tuple[str, ...] = ("amount",)
    """The keys of the `columns` that are added up to get the amount billed on a line."""
    unit: str = "US dollars"
    more: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The optional columns. Each key names a column's meaning, and its value lists the headings
    that the column may have.
    """

    def positions(self, header: Sequence[str]) -> dict[str, int]:
        """Return each required column's 1-based position in the header.

        A unit in a heading is ignored, so `Cost ($)` matches `Cost`.
        """
        return super().positions([_UNIT.sub("", name) for name in header])

    def places(self, header: Sequence[str]) -> dict[str, int]:
        """Return the zero-based positions of the required and the optional columns."""
        names = [plain(_UNIT.sub("", name)) for name in header]
        found = {role: place - 1 for role, place in self.positions(header).items()}
        for role, called in self.more.items():
            place = next((names.index(name) for name in called if name in names), None)
            if place is not None:
                found[role] = place
        return found


_GOOGLE: dict[str, Sequence[str]] = {
    "service": ("service description", "service"),
    "credit": ("credit type",),
    "cost_type": ("cost type",),
    "begins": ("usage start date", "month"),
    "project": ("project id",),
    "project_name": ("project name",),
}
_OPENAI: dict[str, Sequence[str]] = {
    "currency": ("amount currency", "currency"),
    "begins": ("start time iso", "usage date utc", "date", "day", "month"),
    "ends": ("end time iso",),
    "project": ("project id",),
    "project_name": ("project name",),
}
KINDS = (
    *(
        Kind(
            FormatName.MAPPED,
            "Google Cloud",
            {"item": "SKU description", "amount": column},
            provider="gemini",
            zone="America/Los_Angeles",
            more=_GOOGLE,
        )
        for column in ("Unrounded cost", "Cost")
    ),
    Kind(
        FormatName.MAPPED,
        "OpenAI",
        {"item": "line_item", "amount": "amount_value"},
        more=_OPENAI,
    ),
    Kind(
        FormatName.MAPPED,
        "OpenAI",
        {"item": "model", "input": "input_tokens", "output": "output_tokens"},
        amounts=("input", "output"),
        unit="tokens",
        more=_OPENAI,
    ),
    Kind(FormatName.MAPPED, "others", {"item": "model", "amount": "cost"}, more=_OPENAI),
)


@dataclass(frozen=True)
class Invoice:
    """The amounts that a provider has billed, by model."""

    provider: str
    """The provider's name in `core.ai_calls`."""
    begins: date
    ends: date
    """The first day after the billing period."""
    zone: str
    """The time zone of the billing days."""
    unit: str
    """The unit of the billed amounts: "US dollars" or "tokens"."""
    billed: Mapping[str, Decimal]
    """The billed amount for each model, keyed by the name as normalised by `alike`. Lines that name
    no model are summed under the empty string.
    """
    lines: int


def alike(model: str) -> str:
    """Normalise a model name, so that the name in our records matches the name on an invoice.

    The result is in lower case, with spaces for dashes and without a version suffix.
    """
    return _VERSION.sub(
        "", re.sub(r"[\s_-]+", " ", model.casefold().removeprefix("models/")).strip()
    )


def read(
    path: Path,
    month: date | None = None,
    rate: Decimal | None = None,
    project: str | None = None,
    encoding: str | None = None,
) -> Invoice:
    """Read an invoice that covers one month or a range of days.

    `rate` is the price of a US dollar in the file's currency. If `project` is given, only that
    project's lines are read. Raises FileError if the file cannot be read as an invoice.
    """
    try:
        with path.open("rb") as stream:
            most = most_unpacked(path.stat().st_size)
            if workbooks.is_workbook(stream, most):
                sheets = [list(sheet) for _, sheet in workbooks.sheets(stream)]
                found = [
                    rows for rows in sheets if find_header(rows[:SAMPLE_ROWS], KINDS) is not None
                ]
                rows = iter((found or sheets or [[]])[0])
            else:
                rows = text.rows(stream, KINDS, most, encoding)
            return _invoice(rows, month, rate, project)
    except FileError as error:
        raise FileError(f"{path.name} {error}") from error
    except OSError as error:
        raise FileError(f"{path} cannot be read: {error.strerror}") from error


def _invoice(
    rows: Iterator[Row], month: date | None, rate: Decimal | None, project: str | None
) -> Invoice:
    top = list(islice(rows, SAMPLE_ROWS))
    place = find_header(top, KINDS)
    if place is None:
        widest = max((fields for _, fields in top), key=len, default=[])
        raise FileError(
            "is not an invoice or usage export in a known format: its columns are "
            f"{', '.join(filter(None, widest))[:200] or 'none'}. Download the Cost table of "
            "Google Cloud Billing, or the costs of OpenAI's usage page, as CSV"
        )
    above = {plain(fields[0]): fields[1].strip() for _, fields in top[:place] if len(fields) > 1}
    header = top[place][1]
    kind = next(one for one in KINDS if not one.missing(header))
    places = kind.places(header)
    lines = list(_lines(chain(top[place + 1 :], rows), places))
    _check_currency(above, header, lines, places, rate)
    lines = [line for line in lines if _is_for_models(line, kind)]
    if project is not None:
        lines = _of_project(lines, project)
    begins, ends = _period(above, lines, kind, month)
    amounts = [
        sum(amounts, Decimal(0)) / (rate or 1)
        for amounts in zip(
            *(_numbers([line[column] for line in lines]) for column in kind.amounts), strict=True
        )
    ]
    billed: dict[str, Decimal] = defaultdict(Decimal)
    for line, amount in zip(lines, amounts, strict=True):
        billed[_model(line["item"], kind)] += amount
    return Invoice(kind.provider, begins, ends, kind.zone, kind.unit, billed, len(lines))


def _lines(rows: Iterator[Row], places: Mapping[str, int]) -> Iterator[dict[str, str]]:
    """Yield each row as a dict with the keys of `places`.

    Blank rows are skipped, and so are rows with a single field, which are notes. Raises FileError
    if the file looks truncated.
    """
    needed = max(places[role] for role in places if role in ("item", "amount", "input", "output"))
    short = None
    for number, fields in rows:
        filled = sum(bool(value.strip()) for value in fields)
        if not filled:
            continue
        short = number if len(fields) <= needed else None
        if short is None:
            yield {
                role: fields[place].strip() if place < len(fields) else ""
                for role, place in places.items()
            }
        elif filled > 1:
            break
    if short is not None:
        raise FileError(f"is cut off or damaged: line {short} has too few fields")


def _is_for_models(line: Mapping[str, str], kind: Kind) -> bool:
    """Return whether a line bills model usage.

    Google's cost table also lists other cloud services, taxes, totals and credits.
    """
    if kind.provider != "gemini":
        return True
    named = f"{line.get('service', '')} {line['item']}".casefold()
    return (
        ("gemini" in named or "generative language" in named)
        and not line.get("credit")
        and line.get("cost_type", "").casefold() in ("", "usage", "regular")
    )


def _of_project(lines: list[dict[str, str]], project: str) -> list[dict[str, str]]:
    found = [line for line in lines if project in (line.get("project"), line.get("project_name"))]
    if not found:
        known = {line.get("project") or line.get("project_name") or "" for line in lines} - {""}
        raise FileError(
            f"has no project {project}: set --project to one of "
            f"{', '.join(sorted(known)) or 'none'}"
        )
    return found


def _check_currency(
    above: Mapping[str, str],
    header: Sequence[str],
    lines: Sequence[Mapping[str, str]],
    places: Mapping[str, int],
    rate: Decimal | None,
) -> None:
    if "amount" not in places:
        return
    unit = _UNIT.search(header[places["amount"]])
    said = {above["currency"]} if above.get("currency") else {x.get("currency", "") for x in lines}
    said = {name.upper() for name in said - {""}} or {unit[1].strip() if unit else "USD"}
    currency = ", ".join(sorted(_SYMBOLS.get(name, name) for name in said))
    if currency == "USD":
        if rate is not None:
            raise FileError("is in US dollars: leave out --rate")
    elif rate is None or len(said) > 1:
        named = above.get("currency exchange rate")
        raise FileError(
            f"is in {currency}, but model costs are recorded in US dollars. Give the price of one "
            "US dollar, "
            + (f"which the invoice states: --rate {named}" if named else "such as --rate 0.92")
        )


def _period(
    above: Mapping[str, str], lines: Sequence[Mapping[str, str]], kind: Kind, month: date | None
) -> tuple[date, date]:
    """Return the first day of the billing period, and the first day after it."""
    said = [above["invoice date"]] if above.get("invoice date") else []
    said = said or [line["begins"] for line in lines if line.get("begins")]
    days = {_day(text) for text in said}
    ends = {_day(line["ends"]) for line in lines if line.get("ends")}
    if not days and month is None:
        raise FileError("does not state its month: add --month, such as --month 2026-11")
    first, last = min(days, default=month), max(days, default=month)
    assert first is not None
    assert last is not None
    if month is not None and {first.replace(day=1), last.replace(day=1)} != {month}:
        raise FileError(
            f"covers {first:%Y-%m-%d} to {last:%Y-%m-%d}, not {month:%Y-%m}: correct --month"
        )
    if not ends:
        if first.replace(day=1) != last.replace(day=1):
            raise FileError(f"covers {first:%Y-%m} to {last:%Y-%m}: export one month")
        first = first.replace(day=1)
        ends = {(first + timedelta(days=32)).replace(day=1)}
    return first, max(ends)


def _day(text: str) -> date:
    """Parse a day or month as providers write it, or as Excel reformats it."""
    if re.fullmatch(r"\d{4}-\d\d", text):
        text += "-01"
    try:
        return date.fromisoformat(text[:10])
    except ValueError:
        pass
    parts = re.match(r"(\d\d?)([./])(\d\d?)[./](\d{4})", text)
    days = set()
    if parts:
        one, two, year = int(parts[1]), int(parts[3]), int(parts[4])
        # A date with dots is always day first. A date with slashes may be day first or month first
        # (US), so try both orders.
        for day, month in ((one, two), (two, one))[: 1 if parts[2] == "." else 2]:
            with suppress(ValueError):
                days.add(date(year, month, day))
    if len(days) == 1:
        return days.pop()
    raise FileError(f"has the ambiguous date {text}: write it as 2026-11-30")


def _numbers(texts: Sequence[str]) -> list[Decimal]:
    """Parse a column of amounts, with a decimal point or a decimal comma (as Excel may write)."""
    # Accounting formats write (5.00) for a negative amount, and - for zero.
    signed = [re.sub(r"^\((.+)\)$", r"-\1", _AROUND.sub("", text.upper())) for text in texts]
    bare = ["0" if text in ("", "-") else text for text in signed]
    readings = []
    for point, group in ((".", ","), (",", ".")):
        number = re.compile(
            rf"[+-]?([1-9]\d{{0,2}}(\{group}\d{{3}})+|\d*)(\{point}\d*)?(E[+-]?\d+)?"
        )
        if all(map(number.fullmatch, bare)):
            readings.append([Decimal(x.replace(group, "").replace(point, ".")) for x in bare])
    if not readings:
        raise FileError(
            f"has amounts that are not numbers, such as {max(texts, key=len)[:50]}: download it "
            "again"
        )
    if readings[0] != readings[-1]:
        raise FileError(
            f"has amounts such as {max(bare, key=len)}, whose separator could mark decimals or "
            "thousands: save it with all decimals"
        )
    return readings[0]


def _model(item: str, kind: Kind) -> str:
    """Extract the model name from a line item.

    Items look like `flex | gpt-5-mini-2025-08-07, input` or `Generate content input token count
    gemini 3.5 flash text`.
    """
    if kind.provider != "gemini":
        return alike(item.rpartition(" | ")[2].partition(",")[0])
    found = _GEMINI.search(re.sub(r"[\s_-]+", " ", item.casefold()))
    return alike(found[0] if found else item)
