"""Builds the tables of people and their history, from which the filler's statements select.

Each row stands for a person, a sign-in, a walk or an alert. It has a number `n`, an `id`, its
`person` with the id `u`, a time `at`, and a place `lon`, `lat`. Rows are in the order of time.
"""

PERSON = "01900000-0000-7000-8000-"
"""The id of a person is this prefix and their number in twelve hexadecimal digits."""
WALKS_A_DAY = 0.24
"""The planner's daily_share * walks_a_day. Half of the walks are watched."""
SIGN_INS_A_DAY = 0.5 / 30
ALERTS_A_DAY = 0.1 / 365
"""This includes drills. The planner expects a tenth as many real alerts."""
DAYS = 31
"""The whole days with walks. The oldest has expired, so that the next maintenance has work."""
FIXED_PEOPLE = 10
"""The first people have the same history at every size: seven walks, a sign-in and an alert."""

_HELPERS = """
create table aged.corners as
select row_number() over (order by md5(st_astext(geom))) - 1 as corner,
    st_x(geom) as lon, st_y(geom) as lat
from core.road_vertices;

-- An id of version 7 begins with its time, which decides where it goes in an index.
create function aged.id(sample uuid, source uuid, at timestamptz) returns uuid
language sql stable return case
    when get_byte(uuid_send(sample), 6) >> 4 = 7 then overlay(
        md5(uuid_send(sample) || uuid_send(source))
        placing lpad(to_hex((date_part('epoch', at) * 1000)::bigint), 12, '0') from 1
    )
    else md5(uuid_send(sample) || uuid_send(source))
end::uuid;

create function aged.link(bytea, uuid, integer, text, timestamptz, uuid, bytea) returns bytea
language sql stable
return core.event_digest(coalesce($1, sha256(uuid_send($2))), $3, $4, $5, $6, $7);
create aggregate aged.chain(uuid, integer, text, timestamptz, uuid, bytea) (
    sfunc = aged.link, stype = bytea
)
"""
_TABLE = f"""
create unlogged table aged.all_{{name}} as
select n, md5('{{name}}' || n)::uuid as id, person,
    ('{PERSON}' || lpad(to_hex(person), 12, '0'))::uuid as u,
    now() - interval '2 hours' - age as at, -interval '2 hours' - age as shift, lon, lat,
    n < 0 or n % 2 = 0 as is_watched
from ({{rows}}) as r (n, person, age)
join aged.corners on corner = (3 * person + abs(n) % 3) % (select count(*) from aged.corners)
order by age desc, n;
analyze aged.all_{{name}}
"""


def statements(users: int, heavy_walks: int) -> list[str]:
    """Return the statements that create `aged.all_people`, `all_sign_ins` and so on."""
    others = users - FIXED_PEOPLE

    def spread(a_day: float, span: str) -> str:
        return f"""
            select n, {FIXED_PEOPLE} + abs(hashint4(n) % {others}),
                n * interval '24 hours' / {a_day * users}
            from generate_series(0, floor(
                date_part('epoch', {span} - interval '2 hours') / 86400 * {a_day * users}
            )::integer) as n"""

    def fixed(count: int) -> str:
        return f"""
            select -100 * p - k, p, k * interval '90 hours'
            from generate_series(0, {FIXED_PEOPLE - 1}) as p, generate_series(1, {count}) as k"""

    heavy = f"""
        select -10000 - n, 0, n * interval '29 days' / {max(heavy_walks, 1)}
        from generate_series(1, {heavy_walks}) as n"""
    people = f"""
        select n, n, least(1, ({users} - n) / {others}.0) * interval '360 days'
        from generate_series(0, {users - 1}) as n"""
    tables = {
        "people": [people],
        "sign_ins": [spread(SIGN_INS_A_DAY, "interval '37 days'"), fixed(1)],
        "walks": [spread(WALKS_A_DAY, f"now() - (current_date - {DAYS})"), fixed(7), heavy],
        "alerts": [spread(ALERTS_A_DAY, "interval '365 days'"), fixed(1)],
    }
    made = (_TABLE.format(name=k, rows=" union all ".join(rows)) for k, rows in tables.items())
    return [_HELPERS, *made]
