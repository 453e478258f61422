create or replace function core.resume_alarms(p_kept_ids uuid[], p_erased text[]) returns void
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
    v_tier smallint;
    v_before bigint;
    v_alerts bigint;
    v_watches bigint;
begin
    perform core.apply_watch_event(w, 'ended', clock_timestamp())
    from core.watches as w
    inner join core.journeys as j on j.journey_id = w.journey_id
    where w.ended_at is null and j.ended_at is not null;

    -- The restore may have brought back contacts who were missing when the alert was raised.
    for v_alert in select a.* from core.alerts as a where a.alert_id = any(p_kept_ids) and a.state = 'active' loop
        perform core.lock_walker(v_alert.user_id);
        select min(s.tier) into v_tier from core.alert_steps(v_alert) as s where s.tier <= v_alert.tier;
        continue when v_tier is null;
        select count(*) into v_before from core.alert_deliveries as d where d.alert_id = v_alert.alert_id;
        perform core.add_deliveries(v_alert, int4range(v_tier, v_tier, '[]'));
        if v_before < (select count(*) from core.alert_deliveries as d where d.alert_id = v_alert.alert_id) then
            perform core.add_inbox_entries(core.queue_deliveries(v_alert, core.alert_kind(v_alert), v_tier));
        elsif v_before = 0 then
            raise warning 'The open alert % has no contact to tell. Try to reach its walker.', v_alert.alert_id;
        end if;
    end loop;

    select count(*) filter (where o.is_alert), count(*) filter (where not o.is_alert) into v_alerts, v_watches
    from (
        select true as is_alert, a.alert_id as id, a.user_id from core.alerts as a where a.ended_at is null
        union all
        select false, w.journey_id, w.user_id from core.watches as w where w.ended_at is null
    ) as o
    where o.id <> all(p_kept_ids) and o.user_id is distinct from core.self_test_user() and core.user_digest(o.user_id) <> all(p_erased);
    if v_alerts + v_watches > 0 then
        raise warning 'Some alarms went back to the restored time and may have ended since (open alerts: %, watches: %). Later ones may be lost. Check `saferoute alerts list`.',
            v_alerts, v_watches;
    end if;
end
$$;

comment on function core.resume_alarms(uuid[], text[]) is
'Ends the watches of ended walks, sends an active alert''s first tier to the contacts who lack it, and warns of open alerts and watches that are not in p_kept_ids. p_erased has the digests of the users who will be erased again.';
