"""The functions that nginx sends to the lane for alarms: the class `sos` of `core.endpoints`."""

import re
from collections.abc import Mapping

import psycopg

AlarmCalls = Mapping[str, bool]
"""The name of each function, and whether it writes. Those that write raise or answer an alarm."""

BUILT_IN: AlarmCalls = {
    "acknowledge_alert": True,
    "acknowledge_by_link": True,
    "alert_by_link": False,
    "alert_status": False,
    "alerts_since": False,
    "cancel_sos": True,
    "check_in_by_link": True,
    "end_all_alerts": True,
    "raise_sos": True,
    "resolve_alert": True,
    "resolve_by_link": True,
    "resume_by_link": True,
    "warning_by_link": False,
}
"""What `read` returns for a new database. A cluster's files are rendered before it has one."""

# nginx retries these calls, so a function that writes must be repeatable.
_QUERY = """
select e.endpoint, bool_or(p.provolatile = 'v')
from core.endpoints as e
join pg_proc as p on p.proname = e.endpoint
join pg_namespace as n on n.oid = p.pronamespace and n.nspname = 'api'
where e.class = 'sos'
group by e.endpoint
having e.is_repeatable or bool_and(p.provolatile <> 'v')
"""


def read(connection: psycopg.Connection) -> AlarmCalls:
    """Return this database's functions, if their names are safe in nginx's configuration."""
    rows = connection.execute(_QUERY).fetchall()
    return {name: writes for name, writes in rows if re.fullmatch("[a-z0-9_]+", name)}
