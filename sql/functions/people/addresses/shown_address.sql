create or replace function core.shown_address(p_message_id uuid) returns table (user_id uuid, address text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select d.user_id, d.address
    from core.alert_deliveries as d
    inner join core.shown_alerts as a on d.alert_id = a.alert_id
    where d.delivery_id = p_message_id and d.channel in ('sms', 'email') and d.address is not null
        and (a.ended_at is null or (d.shown ->> 'attempts')::integer = d.attempts)
    union all
    select m.user_id, m.address
    from core.outbound_messages as m
    where m.message_id = p_message_id and m.channel in ('sms', 'email') and m.user_id is not null
        and not core.is_reassuring(m.template);
end
$$;

comment on function core.shown_address(uuid) is
'Returns the walker and the address of an SMS or e-mail, if she may learn what became of it. The fate of an arrival '
'notice, or of a message that left after she had ended its alert, could give the duress code away.';
grant execute on function core.shown_address(uuid) to saferoute_tasks;
