create or replace function core.week_hour(p_at timestamptz, p_time_zone text) returns integer
language sql stable parallel safe security invoker
as $$
select (1 + date_part('hour', p_at at time zone p_time_zone)
    + case when date_part('isodow', p_at at time zone p_time_zone) >= 6 then 24 else 0 end)::integer
$$;

comment on function core.week_hour(timestamptz, text) is
'Returns the local hour of a time as a number: 1 to 24 on Monday to Friday, and 25 to 48 on Saturday and Sunday, both counted from midnight. The function is not STRICT and sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.week_hour(timestamptz, text) to saferoute_api, saferoute_tasks;
