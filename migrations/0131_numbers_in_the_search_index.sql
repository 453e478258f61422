-- migration: data slow
-- A street with a number in its name is now also indexed in digits. Index the cities with such streets again. Searches
-- read the old entries meanwhile.

with outdated as materialized (
    select c.city_id
    from core.cities as c
    where
        exists (
            select from core.search_entries as e
            where e.city_id = c.city_id and e.kind = 'street' and core.name_in_digits(e.plain_name) is not null
        )
    -- An import of the same city must not index it at the same time.
    for share of c
)

select core.index_places(o.city_id) from outdated as o;
