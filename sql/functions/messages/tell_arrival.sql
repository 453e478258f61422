create or replace function core.tell_arrival(p_watch core.watches, p_now timestamptz) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_time_zone text := core.walk_time_zone(p_watch);
begin
    -- Send nothing while an alert is open, because contacts would take "has arrived" for an all-clear. An alert that
    -- was cancelled with the duress code is still open.
    if exists (select from core.alerts as a where a.user_id = p_watch.user_id and a.ended_at is null and not a.is_drill) then
        return;
    end if;
    perform core.enqueue_message(
        p_watch.user_id, c.channel, c.address,
        case p_watch.reason when 'last_seen_at_destination' then 'last_seen_at_destination' else 'arrived' end, c.language,
        jsonb_build_object(
            'from_name', c.from_name, 'contact_id', c.contact_id, 'expires_at', clock_timestamp() + interval '1 hour',
            'due_at', case p_watch.reason when 'last_seen_at_destination' then coalesce(p_watch.heard_at, p_now) else p_now end,
            'time_zone', v_time_zone
        ),
        'arrivals'
    )
    from core.alert_contacts(p_watch.user_id, null) as c;
end
$$;
comment on function core.tell_arrival(core.watches, timestamptz) is
'Notifies a walker''s contacts by SMS or e-mail that the walker has arrived, or was last seen at the destination. The message has no position. Nothing is sent while the walker has an open alert.';
revoke all on function core.tell_arrival(core.watches, timestamptz) from public;
grant execute on function core.tell_arrival(core.watches, timestamptz) to saferoute_api, saferoute_tasks;
