create or replace function ops.tg_part_config__changed() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_parent regclass;
begin
    select s.parent into v_parent from core.partition_sets as s where core.qualified_name(s.parent) = new.parent_table;
    if not found then
        return null;
    end if;
    if new.retention is distinct from old.retention and core.retention_mistake(v_parent) is not null then
        raise check_violation using message = core.retention_mistake(v_parent);
    end if;
    if old.retention_keep_table and not new.retention_keep_table and core.needs_archive(v_parent, now(), now()) then
        raise check_violation using
            message = format('pg_partman would drop periods of %s without an archive', new.parent_table),
            hint = 'Leave retention_keep_table true. `saferoute partitions maintain` archives and drops them.';
    end if;
    return null;
end
$$;

comment on function ops.tg_part_config__changed() is
'Refuses a setting with which pg_partman would lose rows of our partition sets. It judges only changed values, because '
'pg_partman updates these rows too.';
