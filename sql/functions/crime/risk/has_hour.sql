create or replace function core.has_hour(p_time_precision text, p_occurred_at timestamptz) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_time_precision = 'exact' or date_part('second', p_occurred_at at time zone 'UTC') = 30
$$;

comment on function core.has_hour(text, timestamptz) is
'Returns whether a crime''s hour can be used to compute risk by hour. It can if the time is exact, or was chosen within the crime''s police shift by core.clock_in_shift. The second kind is stored with the precision "day" and 30 in the seconds field. It has no precision value of its own, because that would change the check constraint of core.crime_data, and archived months could then not be attached. The function sets no search_path, so that PostgreSQL can inline it.';
