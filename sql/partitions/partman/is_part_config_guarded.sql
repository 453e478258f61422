create or replace function core.is_part_config_guarded() returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select count(*) = 2 from pg_catalog.pg_trigger as t
where t.tgrelid = 'partman.part_config'::regclass and t.tgenabled in ('O', 'A')
    and t.tgname in ('saferoute_changed', 'saferoute_retired')
$$;

comment on function core.is_part_config_guarded() is
'Returns whether our triggers on partman.part_config exist and are enabled.';
