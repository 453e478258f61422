create or replace function core.remove_place(p_user_id uuid, p_place_id uuid) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
delete from core.saved_places as s where s.user_id = p_user_id and s.place_id = p_place_id;
select ops.record_revocation('saved_places', jsonb_build_object('place_id', p_place_id, 'user_id', p_user_id));
select ops.forget_responses(p_user_id, p_place_id);
$$;

comment on function core.remove_place(uuid, uuid) is
'Deletes a saved place and the stored responses about it. Does nothing if the user has none with this id.';
grant execute on function core.remove_place(uuid, uuid) to saferoute_api;
