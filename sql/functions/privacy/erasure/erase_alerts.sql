create or replace function core.erase_alerts(
    p_user_id uuid, p_limit bigint
) returns table (leaf regclass, removed bigint)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    leaf := 'core.alerts'::regclass;
    perform core.lock_walker(p_user_id);
    delete from core.owed_messages as o using core.alerts as a where o.alert_id = a.alert_id and a.user_id = p_user_id;
    update core.alerts as a set
        user_id = null,
        journey_id = null,
        geom = null,
        pressed_at = null,
        position_at = null,
        accuracy_m = null,
        last_called_at = null,
        message = null,
        state = case when a.ended_at is null then 'cancelled' else a.state end,
        ended_at = coalesce(a.ended_at, now()),
        kept_facts = null, session_news = null, traceparent = null, time_zone = null
    where a.alert_id = any(array(select o.alert_id from core.alerts as o where o.user_id = p_user_id limit p_limit));
    get diagnostics removed = row_count;
    return next;
end
$$;

comment on function core.erase_alerts(uuid, bigint) is
'Anonymises up to p_limit of a user''s alerts by erasing the owner, the position and the message. An open alert is ended. The rows are kept, so that the hash chain of their events can still be verified.';
