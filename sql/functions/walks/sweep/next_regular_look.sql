create or replace function core.next_regular_look(p_due_at timestamptz, p_now timestamptz) returns timestamptz
language sql stable parallel safe security invoker
as $$
-- A watch that has missed a sweep keeps its old rhythm. Otherwise all watches that became due during an outage would
-- be due together from then on.
select case when p_now - p_due_at > interval '3 seconds' then date_bin('15 seconds', p_now, p_due_at) else p_now end
    + interval '15 seconds'
$$;

comment on function core.next_regular_look(timestamptz, timestamptz) is
'Returns when to read the positions of a watch again, whose present check was due at p_due_at. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.next_regular_look(timestamptz, timestamptz) to saferoute_tasks;
