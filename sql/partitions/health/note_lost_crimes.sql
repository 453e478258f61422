create or replace function core.note_lost_crimes() returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
delete from core.incomplete_crime_months;
insert into core.incomplete_crime_months (lower_bound)
select l.lower_bound from core.count_lost_crimes('-infinity', 'infinity') as l
on conflict do nothing;
$$;

comment on function core.note_lost_crimes() is
'Counts all crimes, and records the months that have lost some. The daily maintenance runs it, and so finds a dropped '
'or truncated leaf too.';
