create or replace view ops.open_alerts as
select
    a.alert_id,
    a.cause,
    a.state,
    a.is_duress,
    a.is_drill,
    a.raised_at,
    o.due_at as lapses_at
from core.alerts as a
inner join core.owed_messages as o on a.alert_id = o.alert_id and o.kind = 'lapse'
where a.user_id is distinct from core.self_test_user();
comment on view ops.open_alerts is 'The alerts that have not ended. `saferoute alerts resolve` closes one. No person and no place is shown.';
comment on column ops.open_alerts.cause is 'Why the alert was raised.';
comment on column ops.open_alerts.state is 'countdown, active or acknowledged.';
comment on column ops.open_alerts.is_duress is 'Whether the walker has entered the duress code. Never mention such an alert to whoever answers the walker''s phone.';
comment on column ops.open_alerts.lapses_at is 'When the alert ends by itself if nobody acts.';
grant select on ops.open_alerts to operator;
