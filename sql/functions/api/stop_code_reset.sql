create or replace function api.stop_code_reset() returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.stop_code_reset(core.require_user())
$$;

comment on function api.stop_code_reset() is
'Keep your codes: cancel the reset that start_code_reset has scheduled. It needs no code.';
alter function api.stop_code_reset() owner to saferoute_api;
grant execute on function api.stop_code_reset() to authenticated;
