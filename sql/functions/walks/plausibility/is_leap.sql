create or replace function core.is_leap(
    p_from geometry, p_from_at timestamptz, p_to geometry, p_to_at timestamptz, p_mps float8 default 15
) returns boolean
language sql immutable parallel safe security invoker
as $$
-- The first 50 m are allowed for GPS error.
select core.metres_apart(p_from, p_to) > 50 + p_mps * abs(date_part('epoch', p_to_at - p_from_at))
$$;

comment on function core.is_leap(geometry, timestamptz, geometry, timestamptz, float8) is
'Returns whether moving between two positions (EPSG:4326) in the given time needs more than p_mps metres per second. The default is faster than anybody runs. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_leap(geometry, timestamptz, geometry, timestamptz, float8)
to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;
