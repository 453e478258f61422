"""Choose the column that names the areas, or ask for it."""

import re
import shlex
from enum import IntEnum

from ops.loading.areas.columns import Column
from ops.loading.files.errors import FileError
from ops.loading.files.headings import plain

_OFFERED = 12
_PERSONAL = re.compile(
    r"^(mrs?|ms|cllr|councill?or|ald|hon|smt|shri|shrimati|sh|thiru|tmt|mohd|md|sra?|mme|herr|frau"
    r"|श्री|श्रीमती)[. ]| (kumar|kumari|devi|singh|kaur|begum|khan|sharma|yadav|jr\.?)$",
    re.IGNORECASE,
)


class _Rank(IntEnum):
    """How well a column names the areas. The comments are examples of headings."""

    UNFIT = 0
    UNKNOWN = 1  # remarks
    NUMBER = 2  # ward_no
    DOUBTFUL_NAME = 3  # nameofthec
    LIKELY_NAME = 4  # name_en, or LSOA21NM beside LSOA21CD
    UNIT = 5  # barrio
    NAME = 6  # name, ward_name


def given_column(columns: list[Column], heading: str) -> Column:
    """Return the column that `--name` means. Raises FileError if there is none."""
    for spell in (str, plain):
        for column in columns:
            if spell(column.heading) == spell(heading):
                return column
    listed = ", ".join(column.heading for column in columns)[:600]
    raise FileError(f"has no column {heading}; it has {listed or 'none'}")


def guess_column(columns: list[Column], shapes: int) -> Column | None:
    """Return the column of names, or raise FileError with the choices. One shape needs none."""
    ranks = {column: _rank(column, columns) for column in columns if column.filled}
    ordered = sorted(ranks, key=lambda c: (-ranks[c], plain(c.heading) != "name", -len(c.filled)))
    fit = [column for column in ordered if ranks[column]]
    if fit:
        best, rank = fit[0], ranks[fit[0]]
        if rank in (_Rank.UNKNOWN, _Rank.DOUBTFUL_NAME):
            is_clear = len(fit) == 1 and best.is_distinct and len(best.filled) == shapes
        else:
            is_clear = all(_agree(best, other) for other in fit if ranks[other] == rank)
        if is_clear:
            return best
    if shapes == 1:
        return None
    if not ordered:
        raise FileError("has no column that names its areas: add one")
    choices = " or ".join(
        f"--name {shlex.quote(column.heading[:100])} ({column.filled[0][:30]})"
        for column in ([each for each in ordered if each.may_identify] or ordered)[:_OFFERED]
    )
    raise FileError(f"does not show which column names its areas: add {choices}")


def _rank(column: Column, columns: list[Column]) -> _Rank:
    if not column.may_identify:
        return _Rank.UNFIT
    different = len(set(column.filled))
    may_repeat = column.says_name and column.is_of_small_unit
    is_constant = different == 1 and len(column.filled) > 2
    if is_constant or not (column.is_distinct or may_repeat):
        return _Rank.UNFIT
    if 2 * different < len(column.values):
        return _Rank.DOUBTFUL_NAME if column.says_name else _Rank.UNKNOWN
    if column.says_name:
        return _rank_of_name(column, columns)
    if column.is_understood and column.subject:
        return _Rank.UNIT if column.is_in_words and not column.says_code else _Rank.NUMBER
    return _Rank.UNKNOWN


def _rank_of_name(column: Column, columns: list[Column]) -> _Rank:
    if not column.is_understood:
        # Beside `ward_no`, the pair `school_name` and `school_id` describes something else.
        codes = [each for each in columns if each.says_code and each.is_distinct and each.subject]
        has_code = any(code.subject == column.subject for code in codes)
        is_likely = has_code and not any(code.is_understood for code in codes)
        return _Rank.LIKELY_NAME if is_likely else _Rank.DOUBTFUL_NAME
    if not column.subject and _may_be_people(column, columns):
        return _Rank.DOUBTFUL_NAME
    return _Rank.LIKELY_NAME if column.is_translation or not column.is_in_words else _Rank.NAME


def _may_be_people(column: Column, columns: list[Column]) -> bool:
    """Return whether many values have personal titles, or a party or phone has no other owner."""
    if 5 * sum(bool(_PERSONAL.search(text[:100])) for text in column.filled) > len(column.filled):
        return True
    if any(each.is_person and not each.is_contact for each in columns):
        return False
    are_full_names = (" " in text and not text[-1].isdigit() for text in column.filled)
    return any(each.is_contact for each in columns) and 2 * sum(are_full_names) > len(column.filled)


def _agree(first: Column, second: Column) -> bool:
    """Return whether two columns say the same, as "Abbey" and "ABBEY WARD" do."""
    pairs = ((text.casefold(), second.values[row].casefold()) for row, text in first.values.items())
    return all(one in other or other in one for one, other in pairs)
