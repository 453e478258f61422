create or replace function core.continue_walk(
    p_user_id uuid, p_journey_id uuid, p_device_id uuid, p_now timestamptz
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
begin
    if p_device_id is null then
        perform core.fail('SR018', 'device_id must not be null.');
    end if;
    if p_device_id is distinct from core.sending_device(p_journey_id) then
        v_watch := core.store_watch(core.note_journey_event(
            v_watch, 'settings', null, 'device', jsonb_build_object('device_id', p_device_id), p_now
        ));
    end if;
    return core.watch_summary(v_watch);
end
$$;

comment on function core.continue_walk(uuid, uuid, uuid, timestamptz) is
'Records which device sends the positions of a watched walk. It changes no check, and refuses no position.';
grant execute on function core.continue_walk(uuid, uuid, uuid, timestamptz) to saferoute_api;
