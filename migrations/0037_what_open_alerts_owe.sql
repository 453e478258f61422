-- migration: data
-- Turn the flags of alerts into owed rows, and give every open alert its deadlines, counted from now.
insert into core.owed_messages (alert_id, kind, due_at)
select a.alert_id, o.kind, o.due_at
from core.alerts as a
cross join lateral (
    values
    (
        case when a.is_duress and a.tier = 0 then 'duress' else 'tier' end,
        case when a.ended_at is null and a.state <> 'acknowledged' then core.owed_at(a, 'tier') end
    ),
    (case a.follow_up when 'acknowledged' then 'acknowledged' else 'ended' end, case when a.follow_up is not null then now() end),
    ('updated', (
        select min(d.due_at) from core.alert_deliveries as d
        where d.alert_id = a.alert_id and d.kind = 'updated' and d.state = 'queued' and d.attempts = 0 and a.ended_at is null
    )),
    -- An upgrade must not wake contacts for an alert that was acknowledged long ago. That alert only lapses.
    ('reminder', case when a.state = 'acknowledged' and a.acknowledged_at > now() - interval '2 hours' then core.owed_at(a, 'reminder') end),
    ('no_news', case when a.state = 'acknowledged' and a.acknowledged_at > now() - interval '2 hours' then core.owed_at(a, 'no_news') end),
    ('lapse', case when a.ended_at is null then core.owed_at(a, 'lapse') end)
) as o (kind, due_at)
where (a.ended_at is null or a.follow_up is not null) and a.user_id is not null and o.due_at is not null
on conflict do nothing;

-- The owed row replaces the updates that were waiting.
update core.alert_deliveries as d set state = 'cancelled'
from core.owed_messages as o
where d.alert_id = o.alert_id and o.kind = 'updated' and d.kind = 'updated' and d.state = 'queued' and d.attempts = 0;

-- An acknowledgement could erase the duress warning. Such an alert is not acknowledged, and still owes the warning.
with erased as (
    update core.alerts as a set state = 'active'
    where a.is_duress and a.tier = 0 and a.state = 'acknowledged'
    returning a.alert_id
),
unsaid as (
    delete from core.owed_messages as o
    using erased as e
    where o.alert_id = e.alert_id and o.kind in ('acknowledged', 'reminder', 'no_news')
)
insert into core.owed_messages (alert_id, kind, due_at)
select e.alert_id, 'duress', now() from erased as e
on conflict do nothing;

update core.alerts as a set
    headline = coalesce(a.headline, case when a.is_duress then 'duress' when a.tier_offset > 0 then 'called_again' end),
    ended_by_role = coalesce(a.ended_by_role, case when a.ended_by is not null then 'contact' when a.ended_at is not null then 'walker' end),
    kept_facts = case when a.ended_at is null then core.alert_facts(a.user_id, a.journey_id) end;

-- Freeze the deliveries of alerts that have ended for their walker, as they were at that moment.
update core.alert_deliveries as d set shown = jsonb_build_object(
    'state', case
        when d.state = 'failed' then 'failed'
        when d.sent_at is null or d.sent_at >= a.shown_ended_at then 'cancelled'
        when d.state = 'acknowledged' and d.acknowledged_at >= a.shown_ended_at then 'sent'
        else d.state
    end,
    'attempts', d.attempts, 'provider', d.provider, 'provider_id', d.provider_id, 'error', d.error,
    'sent_at', case when d.sent_at < a.shown_ended_at then d.sent_at end,
    'delivered_at', case when d.delivered_at < a.shown_ended_at then d.delivered_at end,
    'read_at', case when d.read_at < a.shown_ended_at then d.read_at end,
    'acknowledged_at', case when d.acknowledged_at < a.shown_ended_at then d.acknowledged_at end
)
from core.alerts as a
where d.alert_id = a.alert_id and d.queued_at < a.shown_ended_at and d.shown is null;

-- Wrong codes now count for the account.
update core.alert_settings as s set wrong_codes = w.wrong_codes, wrong_code_at = now()
from (
    select a.user_id, max(a.wrong_codes) as wrong_codes from core.alerts as a
    where a.shown_ended_at is null and a.wrong_codes > 0
    group by a.user_id
) as w
where s.user_id = w.user_id;

-- Validate the widened checks here, where readers and writers do not wait for it.
alter table core.alerts validate constraint alerts_cause_check;
alter table core.alerts validate constraint alerts_state_check;
alter table core.alerts validate constraint alerts_shown_state_check;
alter table core.alerts validate constraint alerts_check;
alter table core.alert_settings validate constraint alert_settings_check;
alter table core.escalation_steps validate constraint escalation_steps_cause_check;
alter table core.outbound_messages validate constraint outbound_messages_channel_check;
alter table core.message_limits validate constraint message_limits_channel_check;
alter table core.trackers validate constraint trackers_last_result_check;
