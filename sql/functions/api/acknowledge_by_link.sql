create or replace function api.acknowledge_by_link(token text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.acknowledge_by_link(token)
$$;

comment on function api.acknowledge_by_link(text) is
'Confirm that you are responding to an alert, using the link in its message. No account is needed. The alert then escalates to no further contacts. The walker and the contacts who were already alerted are notified.';
alter function api.acknowledge_by_link(text) owner to saferoute_api;
revoke all on function api.acknowledge_by_link(text) from public;
grant execute on function api.acknowledge_by_link(text) to web_anon, authenticated;
