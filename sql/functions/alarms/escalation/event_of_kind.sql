create or replace function core.event_of_kind(p_kind text) returns text
language sql stable parallel safe security invoker
as $$
select case
    when p_kind = 'alert' then 'raised'
    when p_kind = 'call_cancelled' or core.tells_words(p_kind) then 'updated'
    else p_kind
end
$$;

comment on function core.event_of_kind(text) is
'Returns the event under which apps and webhooks get a kind of delivery. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.event_of_kind(text) to saferoute_api, saferoute_tasks;
