create or replace function core.lock_senders() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform pg_advisory_xact_lock(hashtextextended('saferoute senders', 0));
end
$$;

comment on function core.lock_senders() is
'Locks the schedule of all limited senders until the transaction ends. Take it after a walker''s lock, never before.';
grant execute on function core.lock_senders() to saferoute_tasks;
