"""Generate the page that says what ends the growth of each table."""

import tomllib
from pathlib import Path

from common.markdown import table

Group = dict[str, str]
_PAGE = """\
# How tables grow

`saferoute reference` generates this page from
[`growth.toml`](../../ops/cli/reference/growth.toml). Tables with personal data follow
[their retention](retention.md). This page lists all others, and the records that outlast it.

## Kept without limit

The sizes include indexes.

{kept}
## Emptied by a job

{purged}
## Limited by what they describe

{bounded}"""


def groups() -> dict[str, list[Group]]:
    """Return the groups of tables by their kind: kept, purged or bounded."""
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text())


def page() -> str:
    """Return the page's Markdown."""
    found = groups()
    kept = ((_names(each), each["reason"], each["size"]) for each in found["kept"])
    purged = ((_names(each), each["when"], f"`{each['by']}`") for each in found["purged"])
    bounded = ((each["by"], _names(each)) for each in found["bounded"])
    return _PAGE.format(
        kept=table(["tables", "reason", "size"], kept),
        purged=table(["tables", "rows are deleted", "by"], purged),
        bounded=table(["limit", "tables"], bounded),
    )


def _names(group: Group) -> str:
    return ", ".join(f"`{name}`" for name in group["tables"].split())
