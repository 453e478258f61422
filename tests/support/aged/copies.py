"""The statements that copy each row `t` of the sample to the rows `s` of the history.

A copy gets its own ids, digests, time and place. Columns come from the catalogue, so a new column
needs no change here. Its `condition` keeps what the table's retention would have left.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

import psycopg

from tests.support.aged.made_up import WALK_DEGREES, newer

_COLUMNS = """
select attname, format_type(atttypid, atttypmod) from pg_attribute
where attrelid = %s::regclass and attnum > 0 and not attisdropped and attgenerated = ''
order by attnum
"""
_DECISIONS = """
select distinct action, array(select jsonb_object_keys(row_key)),
    array(select jsonb_object_keys(fields))
from aged.decisions where table_name = %s
"""


@dataclass(frozen=True)
class Copy:
    """The copies in one table of schema `core`."""

    table: str
    source: str
    condition: str = "true"
    changed: Mapping[str, str] = field(default_factory=dict)
    """The columns that need an expression of their own."""
    decided_at: str | None = None
    """The column with the time of the row's record in `core.decisions`, if it has one."""
    personal: str = ""
    """The columns that are null once an alert has expired."""

    def statements(self, db: psycopg.Connection, lon: float, lat: float) -> Iterator[str]:
        """Yield the statements, to be run in order. The sample was played at `lon`, `lat`."""
        values = {
            name: {**_BY_NAME, **self.changed}.get(name) or _by_type(f't."{name}"', kind, lon, lat)
            for name, kind in db.execute(_COLUMNS, [f"core.{self.table}"])
        }
        for name in self.personal.split():
            values[name] = f"case when {newer(91)} then {values[name]} end"
        # The outer join keeps the order of the history, and so the rows of one walk together.
        yield f"""
            insert into core.{self.table} ("{'", "'.join(values)}")
            select {", ".join(values.values())}
            from aged.all_{self.source} as s left join aged.{self.table} as t on true
            where coalesce({self.condition}, false)"""
        if self.decided_at:
            [(action, keys, columns)] = db.execute(_DECISIONS, [self.table]).fetchall()
            key = ", ".join(f"'{name}', {name}" for name in keys)
            stamp = f"extract(epoch from {self.decided_at})"
            fields = ", ".join(
                f"'{name}', jsonb_build_array({stamp}, {name}{'::text' * (name == 'geom')})"
                for name in columns
            )
            yield f"""
                insert into core.decisions (
                    table_name, row_key, user_id, action, fields, decided_at
                )
                select '{self.table}', jsonb_build_object({key}), user_id, '{action}',
                    jsonb_build_object({fields}), {self.decided_at}
                from core.{self.table}
                where {self.decided_at} between now() - interval '37 days' and (
                    select max(at) + interval '1 hour' from aged.all_{self.source}
                )"""


def _by_type(column: str, kind: str, lon: float, lat: float) -> str:
    return {
        "uuid": f"aged.id({column}, s.id, s.at)",
        "timestamp with time zone": f"{column} + s.shift",
        "bytea": f"substr(sha256(uuid_send(s.id) || int8send(t.ordinality)), 1, length({column}))",
        "geometry(Point,4326)": f"""st_point(
            st_x({column}) - ({lon}) + s.lon, st_y({column}) - ({lat}) + s.lat, 4326)""",
    }.get(kind, column)


_EMAIL = "s.person || '@people.example'"
_BY_NAME = {
    "user_id": "case when t.user_id is not null then s.u end",
    "walker_id": "s.u",
    "journey_id": "case when t.journey_id is not null then s.id end",
    "alert_id": "case when t.alert_id is not null then s.id end",
    "contact_id": "aged.id(t.contact_id, s.u, null)",
    "acknowledged_by": "aged.id(t.acknowledged_by, s.u, null)",
    "provider_id": "md5(s.id::text || t.ordinality)",
    "email": _EMAIL,
    "main_address": f"case when t.main_address is not null then {_EMAIL} end",
    "address": f"""case when t.address like '%@%' then {_EMAIL}
        else '+4474' || right(t.address, 1) || lpad(s.person::text, 7, '0') end""",
}
_END = {"ended_at": "s.at + interval '15 minutes'"}
_JOURNEY = _END | {
    "cell": "st_geohash(st_point(s.lon, s.lat), 5)",
    "cells": f"""array(
        select distinct st_geohash(st_point(s.lon + east, s.lat), 5)
        from unnest(array[0, {WALK_DEGREES}]) as east where s.is_watched)""",
    "points_from": "case when s.is_watched then s.at::date end",
    "points_until": "case when s.is_watched then (s.at + interval '15 minutes')::date + 1 end",
}
_CHAIN = """aged.chain(
    s.id, t.number, t.event, t.at + s.shift, aged.id(t.delivery_id, s.id, s.at), sha256(
        t.salt || convert_to(t.content::text, 'UTF8')
    )) over (partition by s.at, s.id order by t.number rows between unbounded preceding and {})"""
_EVENT = {
    "salt": "t.salt",
    "content_digest": "sha256(t.salt || convert_to(t.content::text, 'UTF8'))",
    "previous_digest": f"coalesce({_CHAIN.format('1 preceding')}, sha256(uuid_send(s.id)))",
    "digest": _CHAIN.format("current row"),
}
_CONSENT = {
    "address_digest": f"""(
        select core.address_digest(s.u, 'sms', {_BY_NAME["address"].replace("t.", "c.")})
        from aged.contacts as c where c.contact_id = t.contact_id)"""
}
_ALERT = "user_id geom position_at acknowledged_by"
_DELIVERY = "user_id contact_id address from_name provider_id shown"
_INBOX = {"sequence": "row_number() over (partition by s.u order by s.at, t.sequence)"}
_COUNT = {"subject": "encode(sha256(uuid_send(s.id) || int8send(t.ordinality)), 'hex')"}
_IS_COUNTED = "length(t.subject) = 64 and t.expires_at + s.shift > now()"
_NEW_SIGN_IN = "'new_sign_in'"

COPIES = (
    Copy("watches", "walks", "s.is_watched", _END, "ended_at"),
    Copy("journeys", "walks", "true", _JOURNEY, "ended_at"),
    Copy("journey_events", "walks", "s.is_watched"),
    Copy("journey_shares", "walks", "s.is_watched"),
    Copy("geofences", "walks", "s.n % 20 = 0"),
    Copy("live_positions", "walks", f"s.is_watched and {newer(1)}"),
    Copy("users", "people", decided_at="created_at"),
    Copy("contacts", "people", decided_at="added_at"),
    Copy("contact_links", "people", decided_at="made_at"),
    Copy("contact_consents", "people", "true", _CONSENT, "recorded_at"),
    Copy("saved_places", "people", decided_at="saved_at"),
    Copy("alert_settings", "people", "s.n % 3 = 0", decided_at="changed_at"),
    Copy("trackers", "people", "s.n % 20 = 0", decided_at="added_at"),
    Copy("message_counts", "people", _IS_COUNTED, _COUNT),
    Copy("outbound_messages", "people", f"{newer(30)} and t.status = 'sent'"),
    Copy("outbound_messages", "sign_ins", f"{newer(30)} and t.template = {_NEW_SIGN_IN}"),
    Copy("access_notices", "sign_ins", f"{newer(7)} and t.event = {_NEW_SIGN_IN}", {}, "sent_at"),
    Copy("alerts", "alerts", decided_at="ended_at", personal=_ALERT),
    Copy("alert_deliveries", "alerts", personal=_DELIVERY),
    Copy("alert_events", "alerts", changed=_EVENT, personal="user_id salt content"),
    Copy("alert_links", "alerts", newer(30)),
    Copy("alert_charges", "alerts", newer(31)),
    Copy("inbox_entries", "alerts", newer(30), _INBOX),
)
