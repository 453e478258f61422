create or replace function tasks.route_safety(p_route text, p_at text default null) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.route_safety(
    p_route, coalesce((core.zoned_arguments(json_build_object('at', p_at), '{at}') ->> 'at')::timestamptz, now()))
$$;

comment on function tasks.route_safety(text, text) is
'Returns the result of api.route_safety for one route of a report. p_at is the time as the user sent it. Raises SR101 if it has no time zone.';
alter function tasks.route_safety(text, text) owner to saferoute_tasks;
grant execute on function tasks.route_safety(text, text) to worker;
