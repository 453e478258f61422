create or replace function api.close_way(
    lon float8,
    lat float8,
    level integer default null,
    name text default null,
    starts_at timestamptz default null,
    ends_at timestamptz default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.close_way(core.position(lon, lat), level, name, starts_at, ends_at)
$$;

comment on function api.close_way(float8, float8, integer, text, timestamptz, timestamptz) is
'Close the way at a position to walkers, with its sidewalks. `level` is -1 for an underpass, 0 for the ground and 1 '
'for a bridge. Without `starts_at` and `ends_at`, the way is closed until you reopen it. The response lists the closed '
'ways, and has the `closure_id`.';
alter function api.close_way(float8, float8, integer, text, timestamptz, timestamptz) owner to saferoute_api;
grant execute on function api.close_way(float8, float8, integer, text, timestamptz, timestamptz) to web_operator;
