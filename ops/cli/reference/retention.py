"""Generate the page that lists personal data and its retention, from the rules that delete it."""

import psycopg

from common.markdown import table
from ops.people import expiry

_PAGE = """\
# Retention of personal data

`saferoute reference` generates this page from `core.retentions`, the rules by which data is
deleted. It shows a new installation. `saferoute retention show` prints the list for yours, and
[Choose how long data is kept](../how-to/keep-partitions-healthy.md#choose-how-long-data-is-kept)
says how to change it.
[How tables grow](growth.md) covers all other data.

{rules}
## For a privacy notice

- Expired data is deleted by the next daily maintenance, so allow one more day. Workers delete the
  short-lived rows within ten minutes. Backups hold deleted data for the time above.
- An open alert keeps its position, its walk and its contacts until it has ended.
- An expired alert leaves a record without people or places: its times, its states and its hash
  chain. The analysts' [anonymous figures](../explanations/anonymous-figures.md) stay too.
- A person can [delete a walk or the whole account](auth.md#delete-the-account) before that.
- Messages that were sent stay with their recipients, and with your SMS, mail and push providers.
- If you use your own PostgreSQL and Redis, their files and backups follow your provider's rules.
"""


def page(connection: psycopg.Connection) -> str:
    """Return the page's Markdown."""
    rows = (
        (rule.description, rule.kept, ", ".join(f"`{name}`" for name in rule.tables))
        for rule in expiry.rules(connection).values()
    )
    return _PAGE.format(rules=table(["data", "kept", "tables"], rows))
