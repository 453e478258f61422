create or replace function api.cancel_sos(
    alert_id uuid, code text default null, news integer default null, said_at timestamptz default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.cancel_sos(core.require_user(), alert_id, code, news, said_at)
$$;

comment on function api.cancel_sos(uuid, text, integer, timestamptz) is
'Cancel your SOS as a false alarm. During the countdown nobody is notified. After it, everybody who was alerted is notified of the cancellation. Send code if you have set a cancel code; it ends all your open alerts. Send `news` from the response that you have shown: if there is newer bad news, the alert goes on. An app that queues the call sends the time of her tap as `said_at`, so that it ends no later alarm.';
alter function api.cancel_sos(uuid, text, integer, timestamptz) owner to saferoute_api;
grant execute on function api.cancel_sos(uuid, text, integer, timestamptz) to authenticated;
