create or replace function core.schedule_review(p_alert_id uuid, p_at timestamptz) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    insert into core.owed_messages as o (alert_id, kind, due_at)
    -- A review sends all news, so a failing channel would otherwise undo the pause of a minute between two messages.
    select p_alert_id, 'review', greatest(p_at, max(u.due_at))
    from core.owed_messages as u
    where u.alert_id = p_alert_id and u.kind = 'updated'
    on conflict (alert_id, kind) do update set due_at = excluded.due_at where excluded.due_at < o.due_at;
end
$$;

comment on function core.schedule_review(uuid, timestamptz) is
'Has a worker compare an alert with what its recipients have had, at p_at. The caller must have locked the walker.';
grant execute on function core.schedule_review(uuid, timestamptz) to saferoute_api, saferoute_tasks;
