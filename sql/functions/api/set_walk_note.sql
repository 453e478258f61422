create or replace function api.set_walk_note(journey_id uuid, note text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.set_walk_note(core.require_user(), journey_id, note, clock_timestamp())
$$;

comment on function api.set_walk_note(uuid, text) is
'Add a note of up to 200 characters to a watched walk, such as the number plate of a taxi. null or an empty text removes it. Your contacts see it only in an alarm. Once you have been late, or while an alert is open, they also see the notes that you replace or remove.';
alter function api.set_walk_note(uuid, text) owner to saferoute_api;
grant execute on function api.set_walk_note(uuid, text) to authenticated;
