create or replace function analytics.week_parts() returns table (week_part integer, name text)
language sql immutable parallel safe security invoker
rows 6
as $$
values
(1, 'weekday, day'), (2, 'weekday, evening'), (3, 'weekday, night'),
(4, 'weekend, day'), (5, 'weekend, evening'), (6, 'weekend, night')
$$;

comment on function analytics.week_parts() is
'Returns the six parts of the week: day (06:00 to 18:00), evening (18:00 to 23:00) and night, each for weekdays and for weekends. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function analytics.week_parts() to analyst;
