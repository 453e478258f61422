-- A new column of the table appears here only if this file changes too, because a migration runs only changed files.
create or replace view core.sendable_deliveries with (security_invoker = true) as
select d.*
from core.alert_deliveries as d
where
    d.state = 'queued' and d.next_attempt_at <= clock_timestamp()
    and exists (
        select from core.alerts as a
        where a.alert_id = d.alert_id and core.is_sendable(a, d)
    );
comment on view core.sendable_deliveries is 'Messages about alerts that are due now.';
grant select, update on core.sendable_deliveries to saferoute_tasks;
