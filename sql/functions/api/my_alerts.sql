create or replace function api.my_alerts(before timestamptz default null, "limit" integer default 20) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_alerts(core.require_user(), before, "limit")
$$;

comment on function api.my_alerts(timestamptz, integer) is
'List your own alerts and drills, newest first. A page has at most 100. For the next page, pass the last received_at in the argument `before`.';
alter function api.my_alerts(timestamptz, integer) owner to saferoute_api;
grant execute on function api.my_alerts(timestamptz, integer) to authenticated;
