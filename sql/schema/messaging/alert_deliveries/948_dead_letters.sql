create or replace view ops.dead_letters as
select
    d.delivery_id,
    d.alert_id,
    a.cause,
    a.is_drill,
    a.state as alert_state,
    d.kind,
    d.channel,
    d.tier,
    d.provider,
    d.attempts,
    d.error,
    d.queued_at,
    d.next_attempt_at as last_due_at
from core.alert_deliveries as d
inner join core.alerts as a using (alert_id)
where d.is_dead and d.user_id is distinct from core.self_test_user() and not exists (
    select from core.alert_deliveries as n
    where
        n.alert_id = d.alert_id and n.contact_id = d.contact_id and n.address_digest = d.address_digest
        and n.is_dead and n.queued_at > d.queued_at
);
comment on view ops.dead_letters is 'Messages about alerts that were abandoned, because the provider rejected them or the retries ran out. `saferoute alerts replay` sends them again. Only the newest for each alert and address is listed. Recipients are not shown.';
comment on column ops.dead_letters.cause is 'Why the alert was raised.';
comment on column ops.dead_letters.alert_state is 'The alert''s current state. If the alert has ended, the message is seldom worth sending again.';
comment on column ops.dead_letters.kind is 'The kind of message: alert, or a later message about it.';
comment on column ops.dead_letters.error is 'Why the last attempt failed.';
comment on column ops.dead_letters.last_due_at is 'When the last attempt was due.';
grant select on ops.dead_letters to operator;
