create or replace function core.endpoint_summary(p_endpoint_id uuid) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'endpoint_id', e.endpoint_id, 'channel', e.channel, 'url', case when e.channel <> 'fcm' then e.url end, 'added_at', e.added_at
)
from core.notification_endpoints as e
where e.endpoint_id = p_endpoint_id
$$;

comment on function core.endpoint_summary(uuid) is
'Returns a browser, native app or webhook endpoint as its owner sees it. url is null for a native app.';
grant execute on function core.endpoint_summary(uuid) to saferoute_api;
