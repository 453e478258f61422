create or replace function core.repeat_waits_until(p_delivery core.alert_deliveries) returns timestamptz
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- These are never delayed: the first message to a contact, an all-clear, a warning of duress, and messages on
    -- channels whose capacity the walkers do not share.
    if p_delivery.kind not in ('alert', 'updated') or p_delivery.kind = 'alert' and p_delivery.tier = 1
        or p_delivery.channel not in (select k.channel from core.channels as k where k.address_kind in ('phone', 'topic', 'chat'))
    then
        return null;
    end if;
    if exists (
        select from core.alert_deliveries as d
        where d.alert_id = p_delivery.alert_id and d.contact_id = p_delivery.contact_id and d.channel in (
                select k.channel from core.channels as k inner join core.channels as o using (address_kind) where o.channel = p_delivery.channel
            )
            and d.state in ('sent', 'delivered', 'read', 'acknowledged')
    ) and (
        select count(*) from core.alerts as a
        where a.user_id = p_delivery.user_id and a.raised_at > now() - interval '1 day' and not a.is_drill
            -- Later alerts do not count, or whoever holds the phone could raise some in order to delay this one.
            and a.raised_at <= (select o.raised_at from core.alerts as o where o.alert_id = p_delivery.alert_id)
    ) > (select s.usual_alerts_a_day from core.site as s) then
        return p_delivery.due_at + interval '5 minutes';
    end if;
    return null;
end
$$;
comment on function core.repeat_waits_until(core.alert_deliveries) is
'Returns the time until which a repeated SMS or call is delayed, or null if it is not delayed. Repeats are delayed if the walker has raised unusually many alerts in the last day, so that the first messages of other walkers'' alerts reach the provider sooner. A delayed repeat is not sent at all if the alert ends meanwhile.';
grant execute on function core.repeat_waits_until(core.alert_deliveries) to saferoute_tasks;
