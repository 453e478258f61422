create or replace function core.sender_for(p_message_id uuid, p_channel text, p_address text) returns core.senders
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select s from core.senders as s
        where s.channel = p_channel and p_address ^@ any(s.prefixes)
        order by
            exists (
                select from core.delivery_providers as p
                where p.delivery_id = p_message_id and p.provider = s.provider
                    and p.outcome not in ('untried', 'failed')
            ),
            exists (select from core.outbound_services as o where o.service = s.provider and o.opened_at is not null),
            s.place
        limit 1
    );
end
$$;

comment on function core.sender_for(uuid, text, text) is
'Returns the sender that will probably take a message: the first that serves its address, has not had it, and is not '
'down. Returns null if the channel has no senders.';
grant execute on function core.sender_for(uuid, text, text) to saferoute_tasks;
