create or replace function core.lock_alerts_of(p_user_id uuid) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select pg_advisory_xact_lock(hashtextextended('saferoute alerts of ' || p_user_id, 0))
$$;

comment on function core.lock_alerts_of(uuid) is
'Takes the advisory lock on a walker''s alerts until the transaction ends. Raising an alert, changing contacts and checking the cancel code all take it, so that they happen one after another.';
revoke all on function core.lock_alerts_of(uuid) from public;
grant execute on function core.lock_alerts_of(uuid) to saferoute_api, saferoute_tasks;
