create or replace function tasks.claim_reply_look(p_provider text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.claim_reply_look(p_provider)
$$;

comment on function tasks.claim_reply_look(text) is
'Claims the next poll of a provider''s list of inbound SMS. Returns the period to read as {since, until}, or null if no poll is due.';
alter function tasks.claim_reply_look(text) owner to saferoute_tasks;
grant execute on function tasks.claim_reply_look(text) to worker;
