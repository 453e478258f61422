create or replace function core.release_regions(p_label text) returns setof text
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
with passed_on as (
    update core.regions as r set label = n.name
    from (
        select distinct on (o.prefix) o.prefix, c.name
        from core.regions as o
        -- Test for overlap with only the first four characters of the region's prefix, so that all parts of a region
        -- that was split go to the same city.
        inner join core.cities as c on c.walkable_bounds && core.geohash_box(left(o.prefix, 4))
        where o.label = p_label
        order by o.prefix, c.name <> p_label, c.city_id
    ) as n
    where r.prefix = n.prefix
    returning r.prefix
)
select r.prefix from core.regions as r
where r.label = p_label and r.prefix not in (select p.prefix from passed_on as p)
order by r.prefix
$$;

comment on function core.release_regions(text) is
'Relabels regions after the city named p_label was removed or its bounds changed. Each region with that label gets the name of a city that overlaps it. Returns the prefixes of the regions that no city overlaps.';
