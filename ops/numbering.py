"""`python -m ops.numbering`: regenerate the phone numbering plans in the SQL schema.

It writes the rows of `sql/schema/people/addresses/225_numbering_plans.sql` from the metadata of
`phonenumbers`, the library that sign-up uses. Run it after updating that library.
"""

import phonenumbers
from phonenumbers import PhoneMetadata

from common.system.paths import FILES

FILE = FILES / "sql/schema/people/addresses/225_numbering_plans.sql"
_BEGIN = "insert into core.numbering_plans (calling_code, numbers, trunk, trunk_becomes) values\n"
_END = "\non conflict"


def renewed(text: str) -> str:
    """Return the SQL file's `text` with its rows regenerated from `phonenumbers`."""
    head, _, rest = text.partition(_BEGIN)
    return head + _BEGIN + ",\n".join(_rows()) + _END + rest.partition(_END)[2]


def _rows() -> list[str]:
    rows = []
    for code, regions in sorted(phonenumbers.COUNTRY_CODE_TO_REGION_CODE.items()):
        # Several regions can share a calling code, such as +1. Use the first region, because its
        # patterns cover the others too.
        plan = PhoneMetadata.metadata_for_region_or_calling_code(code, regions[0])
        assert plan is not None
        assert plan.general_desc is not None
        parts = (
            str(code),
            plan.general_desc.national_number_pattern,
            plan.national_prefix_for_parsing,
            plan.national_prefix_transform_rule,
        )
        rows.append(f"({', '.join(_literal(part) for part in parts)})")
    return rows


def _literal(text: str | None) -> str:
    return "null" if text is None else "'" + text.replace("'", "''") + "'"


if __name__ == "__main__":
    FILE.write_text(renewed(FILE.read_text()))
