create or replace function api.disconnect_messenger(token text, channel text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.disconnect_messenger(token, channel)
$$;

comment on function api.disconnect_messenger(text, text) is
'Stop getting alerts in a messenger. You stay an emergency contact, and still get them by SMS or e-mail.';
alter function api.disconnect_messenger(text, text) owner to saferoute_api;
grant execute on function api.disconnect_messenger(text, text) to web_anon, authenticated;
