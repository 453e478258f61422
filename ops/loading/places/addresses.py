"""Read the addresses of an OSM object from the tags that different countries use."""

from typing import NamedTuple

from ops.loading.places.tags import Tags


class Address(NamedTuple):
    """A house number, and the street or area within which it counts."""

    street: str | None
    house_number: str | None


def main_address(tags: Tags) -> Address:
    """Return the object's address. Either part may be missing."""
    number = _house_number(tags)
    street = tags.get("addr:street") or tags.get("addr:place")
    return Address(street or (_area(tags) if number else None), number)


def second_address(tags: Tags) -> Address | None:
    """Return the other address of a house that has two, as on a corner."""
    number = tags.get("addr2:housenumber") or tags.get("addr:housenumber2")
    if not number:
        return None
    street = tags.get("addr2:street") or tags.get("addr:street2") or main_address(tags).street
    return Address(street, number)


def _house_number(tags: Tags) -> str | None:
    """Return the whole number: "1355/12" in Czechia and Slovakia, and "8-5" in a Japanese block."""
    number = tags.get("addr:housenumber")
    in_town, in_street = tags.get("addr:conscriptionnumber"), tags.get("addr:streetnumber")
    if in_town and in_street and number in (None, in_town, in_street):
        return f"{in_town}/{in_street}"
    block = tags.get("addr:block_number")
    if block and number and not number.startswith(f"{block}-"):
        return f"{block}-{number}"
    return number or in_street or in_town


def _area(tags: Tags) -> str | None:
    """Return the name of the area that takes the place of a street."""
    quarter, neighbourhood = tags.get("addr:quarter", ""), tags.get("addr:neighbourhood", "")
    area = neighbourhood if quarter in neighbourhood else f"{quarter} {neighbourhood}".strip()
    block = tags.get("addr:block", "")
    if not area and (block or "addr:block_number" in tags):
        area = tags.get("addr:suburb", "")
    return f"{area} {block}".strip() or tags.get("addr:hamlet")
