create or replace function core.sign_up_policy() returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object('state', s.state, 'domains', s.domains) from core.sign_ups as s
$$;

comment on function core.sign_up_policy() is 'Builds the response of api.sign_up_policy.';
grant execute on function core.sign_up_policy() to saferoute_api;
