create or replace function core.take_back_slots(p_sender core.senders) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_parts bigint;
begin
    perform core.lock_senders();
    with taken as (
        delete from core.send_slots as s
        where
            s.channel = p_sender.channel and s.provider = p_sender.provider and s.starts_at > clock_timestamp()
            and not exists (
                select from core.alert_deliveries as d where d.delivery_id = s.message_id and d.reason = 'call'
            )
        returning s.parts
    )

    select sum(t.parts) into v_parts from taken as t;
    update core.sender_schedules as s set free_at = s.free_at - make_interval(secs => v_parts / p_sender.per_second)
    where s.channel = p_sender.channel and s.provider = p_sender.provider and v_parts / p_sender.per_second > 0;
    return v_parts is not null;
end
$$;

comment on function core.take_back_slots(core.senders) is
'Frees a sender''s slots that have not begun, except those of calls for help, and returns whether there were any. '
'Their messages keep their places in the backlog.';
grant execute on function core.take_back_slots(core.senders) to saferoute_tasks;
