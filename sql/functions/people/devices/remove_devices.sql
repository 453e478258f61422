create or replace function core.remove_devices(p_user_id uuid, p_of_session text, p_but_session text) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
delete from core.notification_endpoints as e
where e.user_id = p_user_id and e.channel in (select k.channel from core.channels as k where k.address_kind = 'device') and core.has_account(p_user_id)
    and (p_of_session is null or e.session_id = p_of_session)
    and (p_but_session is null or e.session_id is distinct from p_but_session)
$$;

comment on function core.remove_devices(uuid, text, text) is
'Removes the browsers and apps of sessions that have been ended: those of p_of_session, all but those of p_but_session, or all if both are null. A device without a known session counts as another session''s. People who sign in with another service have no sessions here, so their devices stay.';
grant execute on function core.remove_devices(uuid, text, text) to saferoute_auth;
