create or replace function api.start_code_reset() returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.start_code_reset(core.require_user())
$$;

comment on function api.start_code_reset() is
'Remove a cancel code that you have forgotten, or that somebody else has set. The codes and the countdown are removed after 24 hours, at `reset_due_at`. Your addresses get a notice when the reset starts and when the codes are removed. The call is refused while you have an open alert.';
alter function api.start_code_reset() owner to saferoute_api;
grant execute on function api.start_code_reset() to authenticated;
