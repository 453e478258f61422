create or replace function core.remove_journey(p_user_id uuid, p_journey_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_journey core.journeys;
begin
    perform core.lock_walker(p_user_id);
    -- Take the user's upload lock, to wait for position uploads that have already read the journey. Later uploads will
    -- not find the journey.
    perform pg_advisory_xact_lock(core.uploads_key(p_user_id));
    if exists (select from core.removed_journeys as r where r.journey_id = p_journey_id and r.user_id = p_user_id) then
        return;
    end if;
    v_journey := core.own_journey(p_user_id, p_journey_id);
    if core.shows_open_alert(p_user_id, p_journey_id) then
        perform core.fail('SR231');
    end if;
    -- Deleting a walk under way ends it without the code, which the contacts may have to learn.
    perform core.end_journey(p_user_id, p_journey_id, null, false);
    perform core.revoke_share(p_user_id, s.share_id) from core.journey_shares as s where s.journey_id = p_journey_id;
    insert into core.removed_journeys (journey_id, user_id, walked)
    values (p_journey_id, p_user_id, case
        when v_journey.points_from is null then 'empty' else tstzrange(v_journey.points_from, v_journey.points_until)
    end);
    perform ops.erase_removed_journey(p_journey_id);
    perform ops.forget_responses(p_user_id, p_journey_id);
    perform core.publish('journey:' || p_journey_id, '{"type": "erased"}');
end
$$;

comment on function core.remove_journey(uuid, uuid) is
'Deletes one of the user''s walks. Raises SR002 if it is not theirs, and SR231 while they can see an open alert for it. Repeating the call changes nothing.';
grant execute on function core.remove_journey(uuid, uuid) to saferoute_api;
