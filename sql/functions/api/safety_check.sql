create or replace function api.safety_check() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.safety_check(core.require_user())
$$;

comment on function api.safety_check() is
'List everything that can see you or act for you. Each item is a session, address, contact, link, tracker, device, webhook or export, with when it was added and last used. `noticed` says how its holder could notice if you end it: told (by a message with an undo link), at_once, or later. The answer never shows whether an alert is open. DELETE /auth/access ends all items at once.';
alter function api.safety_check() owner to saferoute_api;
grant execute on function api.safety_check() to authenticated;
