create or replace function core.is_punctual(p_at timestamptz, p_now timestamptz) returns boolean
language sql stable parallel safe security invoker
as $$
select p_at between p_now - core.clock_tolerance() and p_now + core.clock_tolerance()
$$;

comment on function core.is_punctual(timestamptz, timestamptz) is
'Returns whether a phone''s time agrees with its arrival. The function sets no search_path, so that PostgreSQL can '
'inline it.';
grant execute on function core.is_punctual(timestamptz, timestamptz)
to saferoute_api, saferoute_ingest, saferoute_tasks;
