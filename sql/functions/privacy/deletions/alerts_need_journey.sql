create or replace function core.alerts_need_journey(p_journey_id uuid) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select from core.alerts as a
    where a.journey_id = p_journey_id and not a.is_drill and core.is_unsettled(a.ended_at, a.provisional_until)
)
$$;

comment on function core.alerts_need_journey(uuid) is
'Returns whether an alert that is open, or that a contact can reopen, needs the positions of this walk. An alert that was cancelled with the duress code counts too, because it stays open although the walker sees it as ended.';
