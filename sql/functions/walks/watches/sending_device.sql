create or replace function core.sending_device(p_journey_id uuid) returns uuid
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select (e.content ->> 'device_id')::uuid
        from core.journey_events as e
        where e.journey_id = p_journey_id and e.event = 'settings' and e.reason = 'device'
        order by e.seq desc
        limit 1
    );
end
$$;

comment on function core.sending_device(uuid) is
'Returns the device on which a walk was last continued, or null if it is still on the device that began it.';
grant execute on function core.sending_device(uuid) to saferoute_api;
