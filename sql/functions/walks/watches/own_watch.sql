create or replace function core.own_watch(p_user_id uuid, p_journey_id uuid) returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_watch core.watches;
begin
    perform core.lock_walker(p_user_id);
    perform core.own_journey(p_user_id, p_journey_id);
    select w.* into v_watch
    from core.watches as w
    where w.journey_id = p_journey_id and w.user_id = p_user_id
    for no key update;
    if not found then
        perform core.fail('SR094', format('journey %s', p_journey_id));
    end if;
    if v_watch.state = 'ended' then
        perform core.fail('SR095', format('journey %s', p_journey_id));
    end if;
    return v_watch;
end
$$;

comment on function core.own_watch(uuid, uuid) is
'Locks and returns the watch of the user''s own walk. Raises SR002 if the walk is not theirs, SR094 if it is not watched, and SR095 if the watch has ended.';
grant execute on function core.own_watch(uuid, uuid) to saferoute_api, saferoute_tasks;
