create or replace function tasks.continue_deletions() returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.continue_deletions(core.upkeep_turn())
$$;

comment on function tasks.continue_deletions() is
'Works for one turn on the accounts and walks that users have deleted. Returns false if there was nothing to do.';
alter function tasks.continue_deletions() owner to saferoute_tasks;
grant execute on function tasks.continue_deletions() to worker;
