create or replace function core.make_crime_periods() returns bigint
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
select count(core.make_period('core.crime_data', m.month, m.prefixes)) from core.missing_crime_periods() as m
$$;

comment on function core.make_crime_periods() is
'Creates the monthly partitions that the imported rows need, each with leaf partitions for the regions of its rows, and returns how many months it created. Readers are not blocked.';
