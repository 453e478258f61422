create or replace function core.queued_in_walk(p_created_at timestamptz, p_points_until timestamptz) returns tstzrange
language sql stable parallel safe security invoker
as $$
select case when p_points_until is not null then tstzrange(p_created_at - core.clock_tolerance(), null) end
$$;

comment on function core.queued_in_walk(timestamptz, timestamptz) is
'Returns the times at which a walk''s late positions are taken for a queue: all since we heard of the walk, once it '
'has positions. The arguments are columns of core.journeys. The function sets no search_path, so that PostgreSQL can '
'inline it.';
grant execute on function core.queued_in_walk(timestamptz, timestamptz) to saferoute_api, saferoute_ingest;
