create or replace function core.arrival_due_at(p_watch core.watches) returns timestamptz
language sql stable parallel safe security invoker
as $$
select case when p_watch.checked_in_at >= p_watch.expected_at then p_watch.checked_in_at + interval '10 minutes' else p_watch.expected_at end
$$;

comment on function core.arrival_due_at(core.watches) is
'Returns when a walker who has not arrived is next asked whether she is home. A late walker who checks in gets ten more minutes. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.arrival_due_at(core.watches) to saferoute_api, saferoute_tasks;
