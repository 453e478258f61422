create or replace function core.news_sent_to(
    p_alert_id uuid,
    p_contact_id uuid,
    p_until timestamptz default null
) returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select coalesce(max(d.news), 0) from core.alert_deliveries as d
        where d.alert_id = p_alert_id and d.contact_id = p_contact_id and d.kind in ('alert', 'duress', 'updated')
            and (d.state in ('sent', 'delivered', 'read', 'acknowledged') or d.claimed_until is not null)
            -- Providers report whole seconds.
            and date_trunc('second', coalesce(d.sent_at, d.due_at)) <= coalesce(p_until, 'infinity')
    );
end
$$;

comment on function core.news_sent_to(uuid, uuid, timestamptz) is
'Returns the count of an alert''s bad news that a contact had been sent by p_until, or by now. It is 0 if no message has gone out.';
grant execute on function core.news_sent_to(uuid, uuid, timestamptz) to saferoute_api, saferoute_tasks;
