create or replace function core.guard_part_config() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set lock_timeout = '5s'
as $$
begin
    if core.is_part_config_guarded() or not has_table_privilege('partman.part_config', 'trigger') then
        return;
    end if;
    create or replace trigger saferoute_changed after update on partman.part_config
    for each row execute function ops.tg_part_config__changed();
    -- After it has retired a period, pg_partman deletes that period's own settings. Ours have none, but a statement
    -- trigger fires anyway. Unlike an event trigger, it needs no superuser.
    create or replace trigger saferoute_retired after delete on partman.part_config
    for each statement execute function ops.tg_part_config__retired();
end
$$;

comment on function core.guard_part_config() is
'Creates our triggers on partman.part_config if they are missing. Maintenance repeats this, because the update '
'from pg_partman 4 to 5 replaces that table.';
