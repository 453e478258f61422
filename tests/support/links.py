"""Store one link of each kind, in the database of any release."""

import secrets

import psycopg

# Only the digest of a link's token is stored, so the links that were sent cannot be used.
_ROWS = {
    "alert_links": """(digest, alert_id, contact_id, user_id, delivery_id)
        select sha256(%(token)s), alert_id, contact_id, user_id, delivery_id
        from core.alert_deliveries where user_id = %(walker)s and contact_id is not null""",
    "contact_links": """(digest, contact_id, user_id)
        select sha256(%(token)s), contact_id, user_id
        from core.contacts where user_id = %(walker)s""",
    "check_in_links": """(digest, user_id, journey_id, expires_at)
        select sha256(%(token)s), user_id, journey_id, now() + interval '1 hour'
        from core.watches where user_id = %(walker)s""",
    "journey_shares": """(digest, share_id, user_id, journey_id, precision, created_at, expires_at)
        select sha256(%(token)s), gen_random_uuid(), user_id, journey_id, 'exact', now(),
            now() + interval '1 hour'
        from core.watches where user_id = %(walker)s""",
    "access_notices": """(digest, notice_id, user_id, event, address, main_address, earlier_email,
            earlier_email_at, happened_at, due_at, sent_at)
        select sha256(%(token)s), gen_random_uuid(), user_id, 'password_changed', email, email,
            email, email_verified_at, now(), now(), now()
        from core.users where user_id = %(walker)s""",
}
_ACCOUNT = """insert into core.users (user_id, email, email_verified_at, password_hash, language)
    values (%s, %s, now(), '$argon2id$unused', 'en')"""


def add_links(connection: psycopg.Connection, walker: str) -> dict[str, str]:
    """Give a walker an account and links, and return each link's token by the name of its table.

    She needs a watched walk and an alert with a contact. Kinds that a release lacks are left out.
    """
    connection.execute(_ACCOUNT, [walker, f"{walker}@wexbourne.org"])
    return {
        table: add_link(connection, table, walker)
        for table in _ROWS
        if connection.execute("select to_regclass(%s)", [f"core.{table}"]).fetchone() != (None,)
    }


def add_link(connection: psycopg.Connection, table: str, walker: str) -> str:
    """Store one link of a walker's in `table`, and return its token."""
    # Releases up to 1.5 put these two characters into many of their links.
    token = f"{secrets.token_hex(10)}_{secrets.token_hex(10)}-0"
    values = {"token": token.encode(), "walker": walker}
    added = connection.execute(f"insert into core.{table} {_ROWS[table]} limit 1", values)
    assert added.rowcount, table
    return token
