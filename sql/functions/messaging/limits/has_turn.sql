create or replace function core.has_turn(p_sender core.senders, p_message_id uuid) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_sender.is_limited is not true then
        return true;
    end if;
    return exists (
        select from core.send_slots as s
        where s.message_id = p_message_id and clock_timestamp() between s.starts_at and s.ends_at
    );
end
$$;

comment on function core.has_turn(core.senders, uuid) is
'Returns whether a message may leave now, because its sender has no limit or its slot has begun.';
grant execute on function core.has_turn(core.senders, uuid) to saferoute_tasks;
