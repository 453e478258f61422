create or replace function ops.retention_of(p_setting text) returns interval
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select r.span
from cast(p_setting as interval) as r (span)
where r.span >= '1 day' and justify_hours(r.span) = date_trunc('day', justify_hours(r.span))
$$;

comment on function ops.retention_of(text) is
'Reads a retention, which is a whole number of days and at least one. Any other interval gives null, so that nothing '
'expires: it is a slip, such as 3m for three months, and would drop every past day.';
grant execute on function ops.retention_of(text) to operator;
