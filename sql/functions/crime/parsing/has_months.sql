create or replace function core.has_months(p_load core.crime_loads) returns boolean
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select lower(core.trim_field(p_load.header[(p_load.columns ->> 'time')::integer])) = 'month'
$$;

comment on function core.has_months(core.crime_loads) is
'Returns whether a crime file gives only months, as data.police.uk does. This is the case if its time column is called Month.';
