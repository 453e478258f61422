create or replace function api.add_tracker(tracker_id uuid, name text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.add_tracker(core.require_user(), tracker_id, name)
$$;

comment on function api.add_tracker(uuid, text) is
'Let a tracker app, such as Traccar Client, OwnTracks or Overland, send positions to your open walk and raise an SOS. The app generates tracker_id. Only the first response contains the key, the url and the set-up links. You can have ten trackers.';
alter function api.add_tracker(uuid, text) owner to saferoute_api;
grant execute on function api.add_tracker(uuid, text) to authenticated;
