create or replace function core.removal_needs_code(p_user_id uuid) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select core.has_cancel_code(p_user_id) and exists (
    select from core.shown_unsettled_alerts as a
    where a.user_id = p_user_id and not a.is_drill and not a.is_silent
)
$$;

comment on function core.removal_needs_code(uuid) is
'Returns whether a walker must be asked for her cancel code when she removes a contact, because core.hold_contacts '
'would keep him on an alert that is open or can be reopened. It is false for silent and hidden alerts, which the '
'question would reveal.';
grant execute on function core.removal_needs_code(uuid) to saferoute_api;
