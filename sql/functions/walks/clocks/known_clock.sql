create or replace function core.known_clock(p_user_id uuid, p_device_id uuid, p_now timestamptz)
returns core.phone_clocks
language plpgsql stable parallel safe security invoker
as $$
begin
    return (
        select c from core.phone_clocks as c
        where
            c.user_id = p_user_id and c.device_id = p_device_id
            -- Punctual positions of a later walk do not remove the row of an earlier one, so that counts only briefly.
            and (c.source_id = p_device_id or c.heard_at > p_now - interval '1 hour')
        order by c.heard_at desc
        limit 1
    );
end
$$;

comment on function core.known_clock(uuid, uuid, timestamptz) is
'Returns what we last learnt about the clock of a device, with or without a walk, or null.';
grant execute on function core.known_clock(uuid, uuid, timestamptz)
to saferoute_api, saferoute_ingest, saferoute_tasks;
