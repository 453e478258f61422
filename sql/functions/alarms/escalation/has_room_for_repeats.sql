create or replace function core.has_room_for_repeats() returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
-- A plan that was made while the table was empty must also use the index of queued deliveries.
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    return (
        select count(*) < 100 from core.alert_deliveries as d
        where d.state = 'queued' and d.next_attempt_at is not null
            and d.queued_at between now() - interval '10 seconds' and now() + interval '10 seconds'
    );
end
$$;

comment on function core.has_room_for_repeats() is
'Returns whether fewer than 100 messages of the last ten seconds are unsent. Older ones do not count, nor do those '
'that a fast clock has dated ahead, so that a stuck channel cannot stop the repeats on the others.';
grant execute on function core.has_room_for_repeats() to saferoute_tasks;
