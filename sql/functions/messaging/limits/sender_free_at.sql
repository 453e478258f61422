create or replace function core.sender_free_at(p_sender core.senders) returns timestamptz
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return coalesce((
        select s.free_at from core.sender_schedules as s
        where s.channel = p_sender.channel and s.provider = p_sender.provider
    ), '-infinity');
end
$$;

comment on function core.sender_free_at(core.senders) is
'Returns when a sender will have sent every message that has had a slot.';
grant execute on function core.sender_free_at(core.senders) to saferoute_tasks;
