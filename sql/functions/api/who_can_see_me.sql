create or replace function api.who_can_see_me() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.who_can_see_me(core.require_user())
$$;
comment on function api.who_can_see_me() is
'List who can see where you are now. shares has the active links to your walks. sessions has your other sessions, or is null if they cannot be read. alerts has your open alerts, including those that the watch raised, with the contacts who get links to them. removal_needs_code is true if remove_contact needs your cancel code now, because an alert is open or can be reopened. Silent alerts are omitted from both.';
alter function api.who_can_see_me() owner to saferoute_api;
grant execute on function api.who_can_see_me() to authenticated;
