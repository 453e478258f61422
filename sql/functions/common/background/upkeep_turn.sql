create or replace function core.upkeep_turn() returns interval
language sql immutable parallel safe security invoker
as $$
select interval '50 milliseconds'
$$;

comment on function core.upkeep_turn() is
'Returns the time after which upkeep that holds a walker''s lock begins no further step, and commits. Her SOS waits '
'for that lock. The last step, a lock timeout of 40 ms and the commit must fit into the rest of a quarter of a second.';
grant execute on function core.upkeep_turn() to saferoute_tasks;
