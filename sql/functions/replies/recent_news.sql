create or replace function core.recent_news(
    p_from text,
    p_at timestamptz
) returns table (user_id uuid, from_name text, is_about_alert boolean, sent_at timestamptz)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select n.* from (
        select d.user_id, d.from_name, true, d.sent_at
        from core.alert_deliveries as d
        inner join core.alerts as a using (alert_id)
        where d.address = any(core.sender_numbers(p_from)) and d.channel = 'sms' and not a.is_drill
        union all
        select c.user_id, core.plain_name(c.from_name), false, m.sent_at
        from core.contacts as c
        inner join core.outbound_messages as m on m.user_id = c.user_id and m.address = c.address
        where c.address = any(core.sender_numbers(p_from)) and (core.is_reassuring(m.template) or m.template = 'ended_without_code')
    ) as n
    where date_trunc('second', n.sent_at) between p_at - interval '30 minutes' and p_at;
end
$$;

comment on function core.recent_news(text, timestamptz) is
'Returns the SMS about other people''s alerts and walks that a number was sent in the half hour before p_at. A reply may answer any of them.';
grant execute on function core.recent_news(text, timestamptz) to saferoute_tasks;
