create or replace function core.mapping_of_load(p_load core.crime_loads) returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(r.role || '=' || n.names, ',' order by r.nth) || coalesce(',srid=' || nullif(p_load.srid, 4326), '')
from (
    values
    (1, 'id', '{id}'::text[]), (2, 'time', '{time,month,day}'), (3, 'time_of_day', '{time_of_day,minute}'),
    (4, 'lon', '{lon}'), (5, 'lat', '{lat}'), (6, 'category', '{category}')
) as r (nth, role, parts)
cross join lateral (
    select string_agg(p_load.header[(p_load.columns ->> p.part)::integer], '+' order by p.nth) as names
    from unnest(r.parts) with ordinality as p (part, nth)
) as n
where not p_load.columns ?| '{reported,area,force}' and 'category of all rows' <> all(p_load.header)
$$;

comment on function core.mapping_of_load(core.crime_loads) is
'Returns the columns of an import that recorded no options, written as for --map. Returns null for a known format, '
'and if one kind was given to all rows.';
