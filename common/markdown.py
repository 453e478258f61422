"""Markdown tables for the generated pages."""

from collections.abc import Iterable, Sequence


def table(headings: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Return a table with a heading row."""
    return "".join(_row(cells) for cells in (headings, ["---"] * len(headings), *rows))


def _row(cells: Sequence[object]) -> str:
    # Remove line breaks, which would end the row, and escape bars, which would end the cell.
    texts = (" ".join(str(cell).split()).replace("|", "\\|") for cell in cells)
    return f"|{'|'.join(texts)}|\n"
