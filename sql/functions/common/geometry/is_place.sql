create or replace function core.is_place(p_lon float8, p_lat float8) returns boolean
language sql immutable parallel safe security invoker
as $$
-- The range test also rejects NaN, which PostgreSQL sorts above every number.
select coalesce(p_lon between -180 and 180 and p_lat between -90 and 90 and (p_lon <> 0 or p_lat <> 0), false)
$$;

comment on function core.is_place(float8, float8) is
'Returns whether a longitude and latitude name a place on Earth. 0,0 does not: phones send it when they have no fix. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_place(float8, float8) to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;
