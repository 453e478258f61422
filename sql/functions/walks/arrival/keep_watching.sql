create or replace function core.keep_watching(p_user_id uuid, p_is_in_doubt boolean) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.watches as w set
        arriving_since = null, stop_m = null, next_look_at = clock_timestamp(),
        -- As at the start of a round trip, positions cannot arrive until she has been away.
        start_m = case when p_is_in_doubt then st_transform(w.last_position, st_srid(w.destination_m)) end
    where w.user_id = p_user_id and w.ended_at is null
        and (core.watch_stage(w) = 'at_door' or p_is_in_doubt and w.arriving_since is not null);
end
$$;

comment on function core.keep_watching(uuid, boolean) is
'Keeps the watch of a walker who was last seen at her door, which would otherwise end without an alarm. She has '
'written that she is on her way, or with p_is_in_doubt something that is no good news. The caller must have locked '
'the walker.';
grant execute on function core.keep_watching(uuid, boolean) to saferoute_tasks;
