"""The settings that our PostgreSQL sessions rely on, whatever defaults a DBA has chosen.

They are sent when a session starts, so they override the defaults of the server, the database and
the role, and `reset` returns to them. Memory, planner costs and durability stay the DBA's choice.
"""

from collections.abc import Mapping

RESULTS = {
    # These decide how values are read and printed.
    "client_encoding": "UTF8",
    "datestyle": "ISO, MDY",
    "intervalstyle": "postgres",
    "timezone": "UTC",
    "timezone_abbreviations": "Default",
    "extra_float_digits": "1",
    "bytea_output": "hex",
    "lc_numeric": "C",
    "quote_all_identifiers": "off",
    # These decide what a statement means.
    "standard_conforming_strings": "on",
    "array_nulls": "on",
    "transform_null_equals": "off",
    "gin_fuzzy_search_limit": "0",
    "row_security": "on",
    # Our functions take a lock and then read what its last holder has committed.
    "default_transaction_isolation": "read committed",
}
"""The settings that can change a result or its format."""
_COMMON = RESULTS | {
    # A warning is how the API learns that a commit did not wait for the standbys.
    "client_min_messages": "warning",
    "exit_on_error": "off",
    # Our sessions wait for work, and set their own timeouts where a wait would do harm.
    "lock_timeout": "0",
    "idle_session_timeout": "0",
    "idle_in_transaction_session_timeout": "0",
    "enable_partition_pruning": "on",
    # Compiling our catalogue views took 8 s, while running them took 0.4 s.
    "jit": "off",
}
API = _COMMON | {"search_path": "pg_catalog"}
"""The API's settings. With this search path, PostgreSQL prints our types with their schema. The
statement timeout is that of the role `authenticator`.
"""
PROGRAMS = _COMMON | {
    "search_path": "public",
    "statement_timeout": "0",
    # An archive may hold a DBA's column of type money, which must be read as it was written.
    "lc_monetary": "C",
}
"""The settings of workers and commands."""
TRACKED_BY_PGBOUNCER = (
    "client_encoding",
    "datestyle",
    "intervalstyle",
    "standard_conforming_strings",
    "timezone",
)
"""PgBouncer accepts only these from a client, and resets them if the client does not send them."""


def options(settings: Mapping[str, str] = PROGRAMS, **further: str) -> str:
    """Return the settings as libpq's connection parameter `options`."""
    pairs = (f"{name}={value}" for name, value in {**settings, **further}.items())
    return " ".join("-c " + pair.replace(" ", r"\ ") for pair in pairs)
