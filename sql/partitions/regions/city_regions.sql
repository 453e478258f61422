create or replace function core.city_regions(p_parent regclass) returns text[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array(
    select r.prefix from core.regions as r
    where p_parent = 'core.journey_points'::regclass and length(r.prefix) <= 4 and exists (
        select from core.cities as c where st_intersects(c.walkable_bounds, core.geohash_box(r.prefix))
    )
    order by r.prefix
)
$$;

comment on function core.city_regions(regclass) is
'Returns the regions that get a leaf before they have rows. For positions these are the regions of the cities'' maps, '
'except single cells, of which a city has many. Crimes need none, because an import makes their leaves.';
