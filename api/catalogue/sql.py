"""SQL quoting. Request data enters generated SQL only through these functions."""


def quoted(name: str) -> str:
    """Quote an identifier. It is truncated at the first NUL, which no name can contain."""
    return '"' + name.partition("\0")[0].replace('"', '""') + '"'


def literal(text: str) -> str:
    """Quote a literal, whose type PostgreSQL infers.

    The result is correct for either value of `standard_conforming_strings`. A NUL would end the
    statement, and text cannot contain one, so it is replaced with U+FFFD.
    """
    text = text.replace("\0", "\ufffd").replace("'", "''")
    return f" E'{text.replace(chr(92), chr(92) * 2)}'" if "\\" in text else f"'{text}'"
