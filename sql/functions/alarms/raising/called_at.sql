create or replace function core.called_at(p_alert core.alerts) returns timestamptz
language sql immutable parallel safe security invoker
as $$
select least(p_alert.pressed_at, p_alert.raised_at)
$$;

comment on function core.called_at(core.alerts) is
'Returns the time when an alert began. This is when the walker pressed the button or, if that is unknown, when the server received the call. It is never later than the time of receipt, because a phone''s clock may be fast. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.called_at(core.alerts) to saferoute_api, saferoute_tasks;
