create or replace function api.remove_place(place_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.remove_place(core.require_user(), place_id)
$$;

comment on function api.remove_place(uuid) is
'Delete a saved place. Repeating the call changes nothing.';
alter function api.remove_place(uuid) owner to saferoute_api;
grant execute on function api.remove_place(uuid) to authenticated;
