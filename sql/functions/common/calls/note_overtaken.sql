create or replace function core.note_overtaken() returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select set_config('response.is_overtaken', (core.first_sent_at() is not null)::text, true)
$$;

comment on function core.note_overtaken() is
'Records that an answer has left an alert open. If the call may be a repeat, its response then says how to make it on '
'purpose. Never call this for an alert that the caller cannot see.';
grant execute on function core.note_overtaken() to saferoute_api, saferoute_tasks;
