create or replace function core.awaited_sender(p_message_id uuid, p_channel text, p_address text)
returns table (provider text, has_slot boolean)
language sql stable parallel safe security invoker
as $$
select s.provider, l.message_id is not null as has_slot
from core.sender_for(p_message_id, p_channel, p_address) as s
left join core.send_slots as l on l.message_id = p_message_id
where s.is_limited and (clock_timestamp() between l.starts_at and l.ends_at) is not true
$$;

comment on function core.awaited_sender(uuid, text, text) is
'Returns the limited sender for which a message must wait, and whether it has a slot there that has yet to begin. '
'Returns no row if it may leave now. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.awaited_sender(uuid, text, text) to saferoute_tasks;
