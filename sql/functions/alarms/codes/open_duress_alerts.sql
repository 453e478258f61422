create or replace function core.open_duress_alerts(p_user_id uuid) returns setof core.alerts
language sql stable parallel safe security invoker
as $$
select a.* from core.alerts as a where a.user_id = p_user_id and a.ended_at is null and a.is_duress and not a.is_drill
$$;

comment on function core.open_duress_alerts(uuid) is
'Returns a walker''s open duress alerts, without drills. The walker must never learn of them. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.open_duress_alerts(uuid) to saferoute_api, saferoute_tasks;
