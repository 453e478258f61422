-- migration: data slow
-- also applied as sha256:c00031880ef0fbd7eea63ed33a90f0b819c65b123ea08d5d9ee378b6f69a57b7
-- Queries now have ASCII digits, and one word for the number of a Japanese neighbourhood. Index the cities with such
-- names again, or those names would no longer be found. Searches read the old entries meanwhile.

with outdated as materialized (
    select c.city_id
    from core.cities as c
    where
        exists (
            select from core.search_entries as e
            where
                e.city_id = c.city_id
                and (e.plain_name ~ '丁 目|[0-9] chome' or e.plain_name <> core.ascii_digits(e.plain_name))
        )
    -- An import of the same city must not index it at the same time.
    for share of c
)

select
    core.name_streets(o.city_id),
    core.index_places(o.city_id)
from outdated as o;
