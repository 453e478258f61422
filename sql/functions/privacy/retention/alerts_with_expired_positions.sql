create or replace function core.alerts_with_expired_positions() returns setof uuid
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- Skip through the primary key from alert to alert. After a crowd's alarms, the open ones have millions of positions.
with recursive stored as (
    (select p.alert_id from core.alert_positions as p order by p.alert_id limit 1)
    union all
    select (select p.alert_id from core.alert_positions as p where p.alert_id > s.alert_id order by p.alert_id limit 1)
    from stored as s
    where s.alert_id is not null
)

select s.alert_id from stored as s
where (
    select a.ended_at is not null and coalesce(a.provisional_until, '-infinity') < ops.believed_now()
    from core.alerts as a where a.alert_id = s.alert_id
)
$$;

comment on function core.alerts_with_expired_positions() is
'Returns the alerts that have ended for good, and still have rows in core.alert_positions.';
