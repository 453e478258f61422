create or replace function core.week_part(p_week_hour integer) returns integer
language sql immutable parallel safe security invoker
as $$
select case
    when p_week_hour = 0 then 0
    else case when (p_week_hour - 1) % 24 between 6 and 17 then 1 when (p_week_hour - 1) % 24 between 18 and 22 then 2 else 3 end
        + case when p_week_hour > 24 then 3 else 0 end
end
$$;

comment on function core.week_part(integer) is
'Returns the part of the week for a value of core.week_hour. On weekdays, 1 is day (06:00 to 18:00), 2 is evening (18:00 to 23:00) and 3 is night. At weekends, the same parts are 4 to 6. The input 0, which means an unknown hour, returns 0. The function is not STRICT and sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.week_part(integer) to saferoute_api, saferoute_tasks;
