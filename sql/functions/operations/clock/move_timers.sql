create or replace function ops.move_timers(p_by interval, p_since timestamptz) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- A day of the step must have 24 hours.
set timezone = 'UTC'
as $$
declare
    v_timer record;
    v_new_alerts constant uuid[] := array(
        select a.alert_id from core.alerts as a
        where coalesce(a.ended_at, 'infinity') = 'infinity' and core.is_new_since_reading(a.raised_at, a.xmin)
    );
    v_new_walks constant uuid[] := array(
        select w.journey_id from core.watches as w
        where w.next_look_at is not null and core.is_new_since_reading(w.created_at, w.xmin)
    );
begin
    for v_timer in
        select t.relation, t.condition, string_agg(
            format('%1$I = case when t.%1$I < $2 then t.%1$I else t.%1$I + $1 end', c.name), ', '
        ) as assignments
        from (
            values
            (
                'core.alerts', 'raised_at due_at last_called_at acknowledged_at position_at notice_at',
                $q$coalesce(t.ended_at, 'infinity') = 'infinity' and t.alert_id <> all($3)$q$
            ),
            ('core.owed_messages', 'due_at', $q$t.kind <> 'lapse' and t.alert_id <> all($3)$q$),
            -- The messages that an open alert has sent count too, because the next ones keep a distance from them.
            (
                'core.alert_deliveries', 'queued_at due_at next_attempt_at claimed_until sent_at',
                $q$t.alert_id <> all($3) and t.delivery_id in (
                    select d.delivery_id from core.alert_deliveries as d
                    where d.state = 'queued' and d.next_attempt_at is not null
                    union all
                    select d.delivery_id from core.alerts as a inner join core.alert_deliveries as d using (alert_id)
                    where coalesce(a.ended_at, 'infinity') = 'infinity'
                )$q$
            ),
            ('core.delivery_providers', 'receipt_due_at', 't.receipt_due_at is not null'),
            (
                'core.outbound_messages', 'next_attempt_at claimed_until',
                $q$t.status in ('queued', 'claimed') and not core.is_new_since_reading(t.created_at, t.xmin)$q$
            ),
            (
                'core.watches',
                'state_since starts_at expected_at checked_in_at heard_at heard_elsewhere_at located_at eta told_eta '
                'arriving_since off_route_since strayed_at crossed_at still_since stop_since warned_for answer_by '
                'excused_until next_look_at skipped_look_at halfway_since',
                't.next_look_at is not null and t.journey_id <> all($4)'
            ),
            -- Otherwise her next positions would count as older than the walk, or than her last position.
            ('core.journeys', 'started_at', $q$t.ended_at is null and t.started_at > now() and t.journey_id in (
                select w.journey_id from core.watches as w where w.next_look_at is not null and w.journey_id <> all($4)
            )$q$),
            ('core.live_positions', 'recorded_at', 't.recorded_at > now() + core.clock_tolerance()'),
            ('core.reply_looks', 'looked_at seen_until', 't.looked_at > now()'),
            ('core.reports', 'claimed_until nudged_at', $q$t.state in ('queued', 'running') and t.nudged_at > now()$q$)
        ) as t (relation, names, condition)
        cross join string_to_table(t.names, ' ') as c (name)
        group by t.relation, t.condition
    loop
        execute format('update %s as t set %s where %s', v_timer.relation, v_timer.assignments, v_timer.condition)
        using p_by, p_since, v_new_alerts, v_new_walks;
    end loop;
    -- An alert must never lapse early, so this timer is only cut to its own length.
    update core.owed_messages as o set due_at = least(o.due_at, core.owed_at(a, o.kind))
    from core.alerts as a
    where o.kind = 'lapse' and a.alert_id = o.alert_id;
end
$$;

comment on function ops.move_timers(interval, timestamptz) is
'Adds the negative interval p_by to the times of open alerts, waiting messages and running watches, so that each wait '
'keeps its length after the clock was set back. Times before p_since stay, because they precede the leap that the '
'step has undone. So do alerts, messages and watches that have begun since the step.';
grant execute on function ops.move_timers(interval, timestamptz) to saferoute_tasks;
