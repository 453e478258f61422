create or replace function core.drop_crime_hours(p_time_zone text) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
update core.crime_candidates as c set occurred_at = date_trunc('day', c.occurred_at, p_time_zone), time_precision = 'day'
where c.time_precision = 'exact'
$$;

comment on function core.drop_crime_hours(text) is 'Keeps only the day of each crime in core.crime_candidates, so that it counts for all hours.';
