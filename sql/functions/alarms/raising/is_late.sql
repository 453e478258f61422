create or replace function core.is_late(p_at timestamptz, p_heard_at timestamptz) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_heard_at - p_at > interval '2 minutes'
$$;

comment on function core.is_late(timestamptz, timestamptz) is
'Returns whether an event that happened at p_at reached the server, at p_heard_at, more than two minutes later. Messages about such an event must say that it was received late. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_late(timestamptz, timestamptz) to saferoute_api, saferoute_tasks;
