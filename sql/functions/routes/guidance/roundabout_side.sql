create or replace function core.roundabout_side(p_entry_turn float8, p_exit_turn float8) returns text
language sql immutable parallel safe security invoker
as $$
-- A walker turns to the same side at the entry and at the exit. The exit decides if the entry is nearly straight.
select case
    when p_entry_turn + case when abs(p_entry_turn) < 20 then p_exit_turn else 0 end < 0 then 'left'
    else 'right'
end
$$;

comment on function core.roundabout_side(float8, float8) is
'Returns on which side a walker passes the middle of a roundabout. Turns are in degrees, with right positive. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.roundabout_side(float8, float8) to saferoute_api;
