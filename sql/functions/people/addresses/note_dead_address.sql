create or replace function tasks.note_dead_address(p_message_id uuid) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    insert into core.failing_addresses (user_id, address)
    select s.user_id, s.address from core.shown_address(p_message_id) as s
    on conflict (user_id, address) do update set failed_at = excluded.failed_at;
end
$$;

comment on function tasks.note_dead_address(uuid) is
'Records that a delivery or message has failed for good at its address, so that the walker can see that.';
alter function tasks.note_dead_address(uuid) owner to saferoute_tasks;
grant execute on function tasks.note_dead_address(uuid) to worker;
