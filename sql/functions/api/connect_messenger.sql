create or replace function api.connect_messenger(token text, channel text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.connect_messenger(token, channel)
$$;

comment on function api.connect_messenger(text, text) is
'Also get alerts in a messenger, after you have accepted an invitation. No account is needed. channel is one of the invitation''s `messengers`. Open its url in the response, to subscribe to your ntfy topic or to start the Telegram chat.';
alter function api.connect_messenger(text, text) owner to saferoute_api;
grant execute on function api.connect_messenger(text, text) to web_anon, authenticated;
