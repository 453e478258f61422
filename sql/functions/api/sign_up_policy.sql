create or replace function api.sign_up_policy() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.sign_up_policy()
$$;

comment on function api.sign_up_policy() is
'Return who may get an account, so that a form can say so. `state` is open, closed, or limited to e-mail addresses at '
'the `domains` and their subdomains.';
alter function api.sign_up_policy() owner to saferoute_api;
grant execute on function api.sign_up_policy() to web_anon, authenticated;
