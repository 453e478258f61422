"""Give each area a name of its own, because analysts find areas by name."""

from collections import defaultdict
from dataclasses import dataclass, field

from ops.loading.areas.columns import Column, are_distinct
from ops.shared.console import printable

LONGEST_NAME = 200
_LONGEST_LABEL = 60


@dataclass
class Names:
    """The name of each polygon, or why it is left out, by its index in the file."""

    by_row: dict[int, str] = field(default_factory=dict)
    left_out: dict[int, str] = field(default_factory=dict)
    namesakes: list[str] = field(default_factory=list)
    from_codes: list[str] = field(default_factory=list)


def name_areas(column: Column, columns: list[Column]) -> Names:
    """Name the polygons after `column`. Those that get the same name are parts of one area."""
    others = [each for each in columns if each is not column and each.may_identify]
    codes, parents = _codes(column, others), _parents(column, others)
    # A ward that lies in two districts is one ward, unless each district numbers its own wards.
    keys = codes if any(_is_key(code, column) for code in codes) else codes + parents
    found = Names()
    rows_of = defaultdict(list)
    for row, text in column.values.items():
        name = printable(text or _from_code(row, codes))
        if not name:
            found.left_out[row] = f"it has no name in {column.heading[:_LONGEST_LABEL]}"
        elif len(name) > LONGEST_NAME:
            found.left_out[row] = f"its name has more than {LONGEST_NAME} characters"
        else:
            rows_of[name].append(row)
            if not text:
                found.from_codes.append(name)
    taken = set(rows_of)
    for name, rows in rows_of.items():
        if len(areas := _split(rows, keys)) == 1:
            found.by_row |= dict.fromkeys(rows, name)
            continue
        for parts, label in zip(areas, _labels(areas, parents + codes), strict=True):
            unique = f"{name} ({label})"
            while unique in taken:
                unique += f" (shape {parts[0] + 1})"
            taken.add(unique)
            found.namesakes.append(unique)
            found.by_row |= dict.fromkeys(parts, unique)
    return found


def _codes(names: Column, others: list[Column]) -> list[Column]:
    """Return the columns that most likely hold the codes of the named areas."""
    numbers = [each for each in others if each.says_code or not each.is_in_words]
    own = [each for each in numbers if each.subject and each.subject == names.subject]
    if not names.is_distinct and not (names.says_name and names.is_of_small_unit):
        return own  # The operator joins wards into boroughs, so the wards' codes do not count.
    # Two boroughs may each have an Abbey with the number 1, but not with the same full code.
    if any(_is_key(code, names) and code.looks_like_codes for code in own):
        return own
    if names.subject and not names.is_distinct:  # Precincts may be joined into wards, too.
        numbers = [each for each in numbers if each.subject <= names.subject]
    finer = [each for each in numbers if len(set(each.filled)) >= len(set(names.filled))]
    stated = [each for each in finer if each.says_code or each.is_understood]
    official = [each for each in stated if each.heading.lower() != "id"]
    guessed = stated or [each for each in finer if each.looks_like_codes]
    return own + (official or guessed)


def _is_key(code: Column, names: Column) -> bool:
    """Return whether codes seldom repeat, and never with different names."""
    pairs = {(text, names.values[row]) for row, text in code.values.items()}
    used = [text for text, name in pairs if text and name]
    return code.is_distinct and len(used) == len(set(used))


def _parents(names: Column, others: list[Column]) -> list[Column]:
    """Return the columns of larger units within which names seldom repeat, those in words first."""
    found = [
        each
        for each in others
        if each.is_of_large_unit
        and (names.is_of_small_unit or names.is_distinct or not each.is_distinct)
        and are_distinct([(text, each.values[row]) for row, text in names.values.items()])
    ]
    return sorted(found, key=lambda each: not each.is_in_words)


def _from_code(row: int, codes: list[Column]) -> str:
    for code in codes:
        if code.is_understood and code.subject and code.values[row].strip("0"):
            return f"{code.heading} {code.values[row]}"
    return ""


def _split(rows: list[int], keys: list[Column]) -> list[list[int]]:
    """Group the rows of one name by their keys. A missing value alone makes no second area."""
    differing = [key for key in keys if len({key.values[row] for row in rows} - {""}) > 1]
    areas = defaultdict(list)
    for row in rows:
        areas[tuple(key.values[row] for key in differing)].append(row)
    return list(areas.values())


def _labels(areas: list[list[int]], columns: list[Column]) -> list[str]:
    """Return the values of the first column that tells the namesakes apart, or else of all."""
    for chosen in (*([column] for column in columns), columns):
        values = ([column.values[rows[0]] for column in chosen] for rows in areas)
        labels = [", ".join(dict.fromkeys(filter(None, each))) for each in values]
        if len(set(labels) - {""}) == len(areas):
            break
    return [printable(label)[:_LONGEST_LABEL] or "no code" for label in labels]
