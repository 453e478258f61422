create or replace function core.period_bounds(p_period regclass) returns timestamptz[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set datestyle = 'ISO'
as $$
select regexp_match(pg_get_expr(c.relpartbound, c.oid), 'FROM \(''([^'']+)''\) TO \(''([^'']+)''\)')::timestamptz[]
from pg_catalog.pg_class as c where c.oid = p_period
$$;

comment on function core.period_bounds(regclass) is
'Returns the start and the end of an attached period. The catalogue gives them as text, which in a DBA''s own date '
'style could name an ambiguous time zone, such as IST.';
grant execute on function core.period_bounds(regclass) to operator;
