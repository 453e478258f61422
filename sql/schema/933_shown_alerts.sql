-- The views through which a user's data export reads alerts. They show an alert that was cancelled under duress like
-- any other cancelled alert, because the attacker may also force the walker to export their data. The URLs of a
-- contact's browsers and webhooks are omitted, because they belong to the contact.
create or replace view core.shown_alerts as
select
    a.alert_id,
    a.user_id,
    a.journey_id,
    a.cause,
    a.is_silent,
    a.is_drill,
    a.geom,
    a.message,
    a.raised_at,
    a.shown_state,
    a.shown_ended_at,
    coalesce(a.shown_state, a.state) as state,
    coalesce(a.shown_ended_at, a.ended_at) as ended_at,
    case when a.acknowledged_at < coalesce(a.shown_ended_at, 'infinity') then a.acknowledged_at end as acknowledged_at,
    a.pressed_at,
    a.position_at,
    a.accuracy_m,
    a.last_called_at
from core.alerts as a;
comment on view core.shown_alerts is 'The rows of core.alerts as their walker may see them.';

create or replace view core.shown_alert_deliveries as
select
    d.delivery_id,
    d.alert_id,
    d.user_id,
    d.contact_id,
    d.kind,
    d.channel,
    d.language,
    d.tier,
    d.due_at,
    d.attempts,
    d.provider,
    d.provider_id,
    d.error,
    d.queued_at,
    d.from_name,
    case when d.channel in ('sms', 'voice', 'email') then d.address end as address,
    case
        when d.state = 'failed' then 'failed'
        when (d.sent_at is null and a.shown_ended_at is not null) or d.sent_at >= a.shown_ended_at then 'cancelled'
        when d.state = 'acknowledged' and d.acknowledged_at >= a.shown_ended_at then 'sent'
        else d.state
    end as state,
    case when d.sent_at < coalesce(a.shown_ended_at, 'infinity') then d.sent_at end as sent_at,
    case when d.delivered_at < coalesce(a.shown_ended_at, 'infinity') then d.delivered_at end as delivered_at,
    case when d.read_at < coalesce(a.shown_ended_at, 'infinity') then d.read_at end as read_at,
    case when d.acknowledged_at < coalesce(a.shown_ended_at, 'infinity') then d.acknowledged_at end as acknowledged_at
from core.alert_deliveries as d
inner join core.alerts as a on d.alert_id = a.alert_id
where d.queued_at < coalesce(a.shown_ended_at, 'infinity');
comment on view core.shown_alert_deliveries is 'The rows of core.alert_deliveries as the walker may see them. Everything after core.alerts.shown_ended_at is omitted, so that a cancellation under duress is not revealed.';

create or replace view core.shown_alert_events as
select
    e.alert_id,
    e.number,
    e.event,
    e.at,
    e.delivery_id,
    e.user_id,
    e.content
from core.alert_events as e
inner join core.alerts as a on e.alert_id = a.alert_id
where e.at < coalesce(a.shown_ended_at, 'infinity');
comment on view core.shown_alert_events is 'The rows of core.alert_events as the walker may see them. Everything after core.alerts.shown_ended_at is omitted, so that a cancellation under duress is not revealed.';

create or replace view core.shown_held_contacts as
select h.*
from core.held_contacts as h
where false;
comment on view core.shown_held_contacts is 'What a user''s data export shows of core.held_contacts. It is always empty, because a row would reveal to an attacker that an alert still uses the earlier contacts.';
