create or replace function core.trust_clock(p_user_id uuid, p_device_id uuid, p_now timestamptz) returns void
language plpgsql volatile parallel unsafe security invoker
as $$
begin
    -- An upload may hold its row while it waits for a standby, and an SOS must not wait behind it.
    delete from core.phone_clocks as c
    where c.source_id in (
        select k.source_id from core.phone_clocks as k
        where k.user_id = p_user_id and k.device_id = p_device_id
        for update skip locked
    );
    insert into core.phone_clocks (
        source_id, user_id, device_id, correction, lag, steady_since, uploads, heard_at, is_proven
    ) values (core.uuid_v7(), p_user_id, p_device_id, '0', '0', p_now, 0, p_now, true);
end
$$;

comment on function core.trust_clock(uuid, uuid, timestamptz) is
'Records that a device''s call for help was punctual. Its corrections are dropped, and while the alert is open, its '
'late positions are taken for a queue (core.retimed_points).';
grant execute on function core.trust_clock(uuid, uuid, timestamptz) to saferoute_api, saferoute_tasks;
