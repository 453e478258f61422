create or replace function core.coarsen_crime_times(p_unit text, p_time_zone text) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
update core.crime_candidates as c set occurred_at = date_trunc(p_unit, c.occurred_at, p_time_zone), time_precision = p_unit
where c.time_precision not in (p_unit, 'month')
$$;

comment on function core.coarsen_crime_times(text, text) is
'Keeps only the day or the month of each crime in core.crime_candidates, so that it counts for all hours. Does nothing if p_unit is null.';
