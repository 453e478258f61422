create or replace function core.build_period(
    p_parent regclass, p_lower timestamptz, p_name text, p_prefixes text[]
) returns regclass
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set role = 'saferoute_owner'
set timezone = 'UTC'
as $$
declare
    v_set core.partition_sets;
    v_period regclass;
    v_index text;
begin
    select * into strict v_set from core.partition_sets where parent = p_parent;
    v_period := core.create_partition(p_parent, p_parent, p_name);
    -- With this check, attaching the filled table scans nothing.
    execute format(
        'alter table %1$s add constraint period_bounds check (%2$I >= %3$L and %2$I < %4$L)',
        v_period, v_set.control, p_lower, p_lower + ('1 ' || v_set.unit)::interval
    );
    execute format(
        'alter table %s attach partition %s default',
        v_period, core.create_partition(p_parent, v_period, p_name || '_default')
    );
    perform core.add_leaf(v_period, u.prefix, p_parent) from unnest(p_prefixes) as u (prefix);
    if p_parent = 'core.journey_points'::regclass and p_lower + interval '1 day' <= now() then
        for v_index in select m.definition from core.missing_walker_indexes(v_period) as m loop
            execute 'create index ' || v_index;
        end loop;
    end if;
    return v_period;
end
$$;

comment on function core.build_period(regclass, timestamptz, text, text[]) is
'Creates and returns an unattached table with the structure of a time partition. It has a default partition and one leaf partition per geohash prefix. core.attach_period then attaches it to its parent table.';
