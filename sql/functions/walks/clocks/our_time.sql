create or replace function core.our_time(p_user_id uuid, p_device_id uuid, p_at timestamptz) returns timestamptz
language plpgsql stable parallel safe security invoker
as $$
begin
    if p_at is null or p_device_id is null or core.is_punctual(p_at, now()) then
        return p_at;
    end if;
    return p_at + core.clock_correction(core.known_clock(p_user_id, p_device_id, now()), p_at, now());
end
$$;

comment on function core.our_time(uuid, uuid, timestamptz) is
'Returns the time of a call for help or an all-clear as our clock would have given it. It gets the same correction as '
'the positions of that device.';
grant execute on function core.our_time(uuid, uuid, timestamptz) to saferoute_api, saferoute_tasks;
