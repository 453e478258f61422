-- This view is the only definition of which deliveries may be sent now. The code that claims, queues or counts
-- deliveries uses it.
create or replace view core.sendable_deliveries with (security_invoker = true) as
select d.*
from core.alert_deliveries as d
where
    d.state = 'queued' and d.channel <> 'live' and d.address is not null
    and d.next_attempt_at <= clock_timestamp()
    -- Send a call for help only after the escalation has reached the delivery's tier, and only while the alert is open.
    and exists (
        select from core.alerts as a
        where
            a.alert_id = d.alert_id
            and case
                when d.kind in ('alert', 'duress') then a.ended_at is null and a.tier >= d.tier
                when d.kind in ('updated', 'reminder') then a.ended_at is null
                else true
            end
    );
comment on view core.sendable_deliveries is 'Messages about alerts that are due now.';
grant select, update on core.sendable_deliveries to saferoute_tasks;
