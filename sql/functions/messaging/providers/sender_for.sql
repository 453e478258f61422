create or replace function core.sender_for(p_message_id uuid, p_channel text, p_address text)
returns setof core.senders
language sql stable parallel safe security invoker
as $$
select s.* from core.senders as s
where s.channel = p_channel and p_address ^@ any(s.prefixes)
order by
    exists (
        select from core.delivery_providers as p
        where p.delivery_id = p_message_id and p.provider = s.provider and p.outcome not in ('untried', 'failed')
    ),
    exists (select from core.outbound_services as o where o.service = s.provider and o.opened_at is not null),
    s.place
limit 1
$$;

comment on function core.sender_for(uuid, text, text) is
'Returns the sender that will probably take a message: the first that serves its address, has not had it, and is not '
'down. Returns no row if the channel has no senders. It sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.sender_for(uuid, text, text) to saferoute_tasks;
