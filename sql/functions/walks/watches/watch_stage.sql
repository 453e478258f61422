create or replace function core.watch_stage(p_watch core.watches) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_watch.is_alarm_due then 'alarm_due'
    when p_watch.state = 'late' and p_watch.reason = 'at_destination' then 'at_door'
    else p_watch.state
end
$$;

comment on function core.watch_stage(core.watches) is
'Returns a watch''s state in the terms of core.watch_transitions, which tells two more states apart. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.watch_stage(core.watches) to saferoute_api, saferoute_tasks;
