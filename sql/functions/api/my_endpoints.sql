create or replace function api.my_endpoints() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.my_endpoints(core.require_user())
$$;

comment on function api.my_endpoints() is
'List the browsers, native apps and webhooks that receive your alert notifications.';
alter function api.my_endpoints() owner to saferoute_api;
grant execute on function api.my_endpoints() to authenticated;
