create or replace function core.news_known_to(p_alert_id uuid, p_contact_id uuid, p_until timestamptz default null)
returns integer
language plpgsql stable parallel safe security invoker
as $$
declare
    -- Whoever can answer an alert knows at least its first news.
    v_sent constant integer := greatest(core.news_sent_to(p_alert_id, p_contact_id, p_until), 1);
begin
    return v_sent + (select count(*) from core.objections(p_alert_id, v_sent) as o where o.contact_id = p_contact_id);
end
$$;

comment on function core.news_known_to(uuid, uuid, timestamptz) is
'Returns how many pieces of bad news a contact knows whose answer names no count: those that he had been sent by '
'p_until, or by now, and his own objections.';
grant execute on function core.news_known_to(uuid, uuid, timestamptz) to saferoute_api, saferoute_tasks;
