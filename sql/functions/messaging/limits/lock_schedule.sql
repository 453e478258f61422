create or replace function core.lock_schedule(p_sender core.senders) returns core.sender_schedules
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_schedule core.sender_schedules;
begin
    perform core.lock_senders();
    select s.* into v_schedule from core.sender_schedules as s
    where s.channel = p_sender.channel and s.provider = p_sender.provider;
    if not found then
        insert into core.sender_schedules as s (channel, provider) values (p_sender.channel, p_sender.provider)
        returning s.* into v_schedule;
    end if;
    return v_schedule;
end
$$;

comment on function core.lock_schedule(core.senders) is
'Takes core.lock_senders, and returns the schedule of a sender, which it creates if there is none.';
grant execute on function core.lock_schedule(core.senders) to saferoute_tasks;
