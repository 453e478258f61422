create or replace function ops.region_name(p_prefix text) returns text
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
as $$
select
    case
        when count(*) > 2 then format('%s and %s other cities', min(c.name), count(*) - 1)
        when count(*) > 0 then string_agg(c.name, ' and ' order by c.name)
        else (select min(r.label) from core.regions as r where starts_with(r.prefix, p_prefix))
    end as name
from core.cities as c
where c.walkable_bounds && core.geohash_box(p_prefix)
$$;

comment on function ops.region_name(text) is
'Names the area of a geohash prefix after the cities in it, or else after the city for which its region was made.';
grant execute on function ops.region_name(text) to operator;
