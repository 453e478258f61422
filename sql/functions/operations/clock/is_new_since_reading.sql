create or replace function core.is_new_since_reading(p_created_at timestamptz, p_written_by xid) returns boolean
language sql stable parallel restricted security invoker
set search_path = core, public, pg_temp
as $$
select
    age(p_written_by) <= age(c.xmin)
    and p_created_at between statement_timestamp() - interval '5 minutes'
    and statement_timestamp() + interval '1 second'
from core.clock as c
$$;

comment on function core.is_new_since_reading(timestamptz, xid) is
'Returns whether a row was created between a step back of the clock and the sweep that notices it. Such a row was '
'written after the last reading in core.clock, and is recent by the new time. p_written_by is its xmin.';
