create or replace function core.clock_tolerance() returns interval
language sql immutable parallel safe security invoker
as $$
select interval '30 seconds'
$$;

comment on function core.clock_tolerance() is
'Returns how far a position''s time may be from its arrival before we doubt the phone''s clock. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.clock_tolerance() to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;
