create or replace function core.lock_messages() returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select pg_advisory_xact_lock(hashtextextended('saferoute messages', 0))
$$;

comment on function core.lock_messages() is
'Takes the one lock for all the sending limits that users share, until the transaction ends. Locking the counter rows one by one could deadlock two transactions that each send two messages.';
grant execute on function core.lock_messages() to saferoute_api, saferoute_auth, saferoute_tasks;
