create or replace function core.note_working_address(p_message_id uuid, p_address text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if exists (select from core.failing_addresses as f where f.address = p_address) then
        delete from core.failing_addresses as f using core.shown_address(p_message_id) as s
        where f.user_id = s.user_id and f.address = s.address;
    end if;
end
$$;

comment on function core.note_working_address(uuid, text) is
'Forgets the failure of an address, because this delivery or message has reached it.';
grant execute on function core.note_working_address(uuid, text) to saferoute_tasks;
