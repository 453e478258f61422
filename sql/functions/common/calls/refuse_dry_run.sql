create or replace function core.refuse_dry_run() returns void
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select core.fail('SR103') where core.is_dry_run()
$$;

comment on function core.refuse_dry_run() is
'Raises SR103 if the call will be rolled back (core.call_undone). Call it before a code is compared, because the rollback would undo the count of wrong codes.';
grant execute on function core.refuse_dry_run() to saferoute_api;
