"""Rows that are added to the database of a release before it is migrated."""

import psycopg

NUMBERS = {
    # Maps (walker, phone number as the first release stored it) to the number expected after the
    # migration.
    (1, "+4402079460018"): "+442079460018",
    (1, "+390612345678"): "+390612345678",
    # Not corrected, because this walker already has a contact with the correct number.
    (2, "+4402079460018"): "+4402079460018",
    (2, "+442079460018"): "+442079460018",
}
HOURS = {
    # Maps a tag that an earlier release has read to whether its hours are still known afterwards.
    "24/7": True,
    "Mo-Fr 08:00-12:00,14:00-18:00; Sa,Su 9:00-02:00; PH off": True,
    "Su off": False,
    "Mo-Fr 07:00-19:00; Sa, Su 09:00-16:00": False,
    "08:00-22:00; Dec 20-Jan 06 off": False,
}
CUSTOM_TEXTS = [
    ("alert_sos", "sms", "en", None, "Night Walks: {from_name} wants you to look. {link}"),
    ("alert_sos", "email", "fr", "Night Walks", "{from_name} : {link}"),
]
CUSTOMIZED = ("266efe9", "6ff6b81.dump")
"""The databases into which CUSTOM_TEXTS are inserted before the migration.

All other databases must end up with the standard message templates.
"""


def add_awkward_rows(connection: psycopg.Connection, name: str) -> None:
    """Store rows that a migration must correct, or must leave alone."""
    custom_texts = CUSTOM_TEXTS if name in CUSTOMIZED else []
    with connection.cursor() as cursor:
        cursor.executemany(
            """update core.message_templates set subject = %s, body = %s
            where (template, channel, language) = (%s, %s, %s)""",
            [(*text[3:], *text[:3]) for text in custom_texts],
        )
        if name == "9f1e343":
            cursor.executemany(
                """insert into core.places (city_id, kind, geom, opening_hours, open_minutes)
                values (0, 'bar', st_point(0, 0, 4326), %s, '{"{[0,10080)}"}')""",
                [(tag,) for tag in HOURS],
            )
        if name.startswith("266efe9"):
            cursor.executemany(
                """insert into core.contacts
                    (contact_id, user_id, name, from_name, channel, address, language, priority)
                values (gen_random_uuid(), %s, 'Our Mum', 'Zoe', 'sms', %s, 'en', 1)""",
                [(f"00000000-0000-4000-8000-{walker:012}", number) for walker, number in NUMBERS],
            )
