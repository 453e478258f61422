create or replace function core.alerts_need_person(p_user_id uuid) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists (
    select from core.alerts as a
    where a.user_id = p_user_id and not a.is_drill and (
        core.is_unsettled(a.ended_at, a.provisional_until)
        or (a.ended_at > now() - interval '1 hour' and (
            exists (select from core.owed_messages as o where o.alert_id = a.alert_id)
            or exists (select from core.alert_deliveries as d where d.alert_id = a.alert_id and d.state = 'queued')
        ))
    )
)
$$;

comment on function core.alerts_need_person(uuid) is
'Returns whether this user''s erasure must wait. It waits while an alert of theirs is open, even one cancelled under duress, while a contact can reopen it, or while its all-clear is still being sent to their contacts.';
