create or replace function core.osrm_position(p_at point) returns text
language sql stable parallel safe security invoker
as $$
select concat('[', core.rounded(p_at[0], 0.000001), ',', core.rounded(p_at[1], 0.000001), ']')
$$;

comment on function core.osrm_position(point) is
'Returns a point as the JSON text [lon,lat], rounded to 6 decimals. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.osrm_position(point) to saferoute_api;
