create or replace function core.keep_watching(p_user_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches;
begin
    for v_watch in
        update core.watches as w set arriving_since = null, stop_m = null
        where w.user_id = p_user_id and core.watch_stage(w) = 'at_door'
        returning w.*
    loop
        perform core.check_in(p_user_id, v_watch.journey_id, clock_timestamp(), false);
    end loop;
end
$$;

comment on function core.keep_watching(uuid) is
'Keeps the watch of a walker who was last seen at her door, and whose answer to "Are you home?" was no yes. It would '
'otherwise end without an alarm. The caller must have locked the walker.';
grant execute on function core.keep_watching(uuid) to saferoute_tasks;
