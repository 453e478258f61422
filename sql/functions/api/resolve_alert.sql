create or replace function api.resolve_alert(
    alert_id uuid, code text default null, news integer default null, said_at timestamptz default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select case
    when t.contact_id is null then core.end_alert(core.require_user(), resolve_alert.alert_id, code, 'resolved', news, said_at)
    else core.answer_alert(t.alert_id, t.contact_id, 'resolved', 'app', coalesce(
        news, case when core.news_since(t.alert_id, said_at, false) <> '{}' then 0 end
    ))
end
from core.visible_alert_id(core.require_user(), alert_id) as t
$$;

comment on function api.resolve_alert(uuid, text, integer, timestamptz) is
'End an alert because the walker is safe. The walker can do this, and so can contacts who were alerted. A walker who has set a cancel code must pass it in the argument `code`, which ends all their open alerts. Everybody who was alerted is notified. If the walker may have been forced to cancel, two contacts must say so. Send `news` from the response that you have shown: if there is newer bad news, the alert goes on. An app that queues the call sends the time of her tap as `said_at`, so that it ends no later alarm.';
alter function api.resolve_alert(uuid, text, integer, timestamptz) owner to saferoute_api;
grant execute on function api.resolve_alert(uuid, text, integer, timestamptz) to authenticated;
