create or replace function ops.sum_messages() returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    -- A message gets its provider only when it is sent, so a day stays open for two more hours.
    v_open_day constant date := (now() - interval '2 hours') at time zone 'UTC';
begin
    -- Only a fast clock can have summed an open day.
    delete from core.message_totals as t
    where t.day < v_open_day - 30 or t.day >= v_open_day;
    insert into core.message_totals (day, channel, country, is_alert, messages, parts, cost, provider)
    select s.* from core.unsummed_messages(v_open_day - 30, v_open_day) as s
    on conflict do nothing;
end
$$;

comment on function ops.sum_messages() is
'Adds the finished days to core.message_totals, and deletes the totals that are over 30 days old.';
grant execute on function ops.sum_messages() to saferoute_tasks;
