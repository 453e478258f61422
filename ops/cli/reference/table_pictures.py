"""Draw the main tables of a domain with Graphviz."""

import subprocess
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

from ops.cli.reference.catalogue import Column, Domain, Table
from ops.shared.errors import OperatorError

_STYLE = """\
graph [rankdir=RL, nodesep=0.2, ranksep=1, pad=0.15]
node [shape=plain, fontname=Helvetica, fontsize=11]
edge [arrowsize=0.8]"""
_ENFORCED = 'color="#14202b"'
_UNENFORCED = 'color="#0a6fb8", style=dashed, arrowhead=empty'


def svg(graph: str, file: Path) -> str:
    """Return the picture of a graph, which is the one in `file` if the graph has not changed.

    Each version of Graphviz lays a graph out differently, which must not outdate the picture.
    """
    digest = sha256(graph.encode()).hexdigest()[:16]
    mark = f"<!-- `saferoute reference` drew this from the graph {digest}. -->\n"
    if file.exists() and (present := file.read_text()).startswith(mark):
        return present
    try:
        drawn = subprocess.check_output(["dot", "-Tsvg"], input=graph, text=True)
    except FileNotFoundError:
        raise OperatorError(f"Cannot draw {file.name}. Install the package graphviz.") from None
    return mark + drawn[drawn.index("<svg") :]


def graph(domain: Domain, tables: dict[str, Table]) -> str:
    """Return the domain's main tables and their links in the DOT language."""
    if unknown := ", ".join(sorted(set(domain.drawn) - set(tables))):
        raise OperatorError(f"The database lacks {unknown}. Migrate it, or correct domains.toml.")
    drawn = {name: tables[name] for name in domain.drawn}
    links = [(name, *link) for name in drawn for link in _links(drawn[name], drawn)]
    others = sorted({target for *_, target in links} - set(drawn))
    lines = [
        *(_box(name, "#ffd96b", _rows(table)) for name, table in drawn.items()),
        *(_box(name, "#e7ecef", [f"<td><i>{tables[name].domain}</i></td>"]) for name in others),
        *(
            f'{name}:"{column.name}":w -> {target}:_name:e '
            f"[{_ENFORCED if column.has_foreign_key else _UNENFORCED}]"
            for name, column, target in links
        ),
    ]
    return "\n".join([f"digraph {domain.name} {{", _STYLE, *lines, "}"])


def _links(table: Table, drawn: dict[str, Table]) -> Iterator[tuple[Column, str]]:
    """Yield a table's links, except unenforced ones that only repeat a link of a drawn parent."""
    links = [(c, target) for c in table.columns for target in c.targets if target != table.name]
    parents = [drawn[target] for c, target in links if target in drawn and not c.is_optional]
    repeated = {(c.name, *c.targets) for parent in parents for c in parent.columns}
    for column, target in links:
        if column.has_foreign_key or (column.name, target) not in repeated:
            yield column, target


def _rows(table: Table) -> list[str]:
    return [
        f'<td align="left" port="{c.name}">{f"<u>{c.name}</u>" if c.is_key else c.name}</td>'
        for c in table.columns
        if c.is_key or c.targets
    ]


def _box(name: str, colour: str, cells: list[str]) -> str:
    heading = f'<td port="_name" bgcolor="{colour}"><b>{name}</b></td>'
    rows = "".join(f"<tr>{cell}</tr>" for cell in (heading, *cells))
    frame = 'cellborder="0" cellspacing="0" cellpadding="3" color="#71828f"'
    return f"{name} [label=<<table {frame}>{rows}</table>>]"
