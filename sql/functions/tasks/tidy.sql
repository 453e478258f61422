create or replace function tasks.tidy(p_limit integer) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.continue_deletions(null);
select core.tidy(p_limit) + core.tidy_live_positions(p_limit)
$$;

comment on function tasks.tidy(integer) is
'Deletes up to p_limit expired rows of each kind (see core.tidy), including live positions older than a day. It also continues the deletions of accounts and walks that users have requested. Returns the number of deleted rows. That number leaves out the requested deletions, and also the deleted charges, check-in links and contact snapshots.';
alter function tasks.tidy(integer) owner to saferoute_tasks;
revoke all on function tasks.tidy(integer) from public;
grant execute on function tasks.tidy(integer) to worker;
