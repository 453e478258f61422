create or replace function core.time_of_day(p_week_part integer) returns integer
language sql immutable parallel safe security invoker
as $$
select (p_week_part - 1) % 3 + 1
$$;

comment on function core.time_of_day(integer) is
'Returns 1 for day, 2 for evening and 3 for night, given a value of core.week_part. That is the index into the arrays '
'of core.time_of_day_factors. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.time_of_day(integer) to saferoute_api;
