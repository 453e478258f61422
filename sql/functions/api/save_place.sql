create or replace function api.save_place(place_id uuid, name text, lon float8, lat float8) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.save_place(core.require_user(), place_id, name, core.position(save_place.lon, save_place.lat))
$$;

comment on function api.save_place(uuid, text, float8, float8) is
'Save a place, such as Home. The app generates place_id, and calling again with the same id renames or moves the place. name has at most 60 characters. You can save 50 places, and only you can see them.';
alter function api.save_place(uuid, text, float8, float8) owner to saferoute_api;
grant execute on function api.save_place(uuid, text, float8, float8) to authenticated;
