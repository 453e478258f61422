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
    v_schema text;
    v_base text;
    v_period regclass;
begin
    select * into strict v_set from core.partition_sets where parent = p_parent;
    select n.nspname, c.relname into v_schema, v_base
    from pg_catalog.pg_class as c inner join pg_catalog.pg_namespace as n on n.oid = c.relnamespace
    where c.oid = p_parent;
    -- Create the indexes and the bounds check now, so that attaching the filled table builds nothing. Omit the foreign
    -- keys, because ATTACH adds and validates them itself. If they already existed, ATTACH would merge them with the
    -- parent's, which locks the referenced table against readers.
    execute format(
        'create table %1$I.%2$I (
            like %1$I.%3$I including defaults including constraints including storage including indexes,
            constraint period_bounds check (%4$I >= %5$L and %4$I < %6$L)
        ) partition by range (cell)',
        v_schema, p_name, v_base, v_set.control, p_lower, p_lower + ('1 ' || v_set.unit)::interval
    );
    v_period := format('%I.%I', v_schema, p_name)::regclass;
    execute format('create table %1$I.%2$I partition of %1$I.%3$I default', v_schema, p_name || '_default', p_name);
    perform core.sample_lightly(format('%I.%I', v_schema, p_name || '_default')::regclass);
    perform core.add_leaf(v_period, u.prefix) from unnest(p_prefixes) as u (prefix);
    return v_period;
end
$$;

comment on function core.build_period(regclass, timestamptz, text, text[]) is
'Creates and returns an unattached table with the structure of a time partition. It has a default partition and one leaf partition per geohash prefix. core.attach_period then attaches it to its parent table.';
