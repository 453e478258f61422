create or replace function core.choose_retention(p_archive_days integer) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.retention_choice set archive_days = p_archive_days;
-- With archives, pg_partman must only detach a day if somebody runs it by hand, because it writes no archive.
update partman.part_config set retention_keep_table = p_archive_days is distinct from 0 where parent_table = 'core.journey_points';
$$;

comment on function core.choose_retention(integer) is
'Records for how many days positions stay in archives after their retention. 0 means no archives. It deletes nothing itself.';
