create or replace function core.begin_repartition(p_period regclass, p_old_leaves regclass[], p_prefixes text[])
returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set role = 'saferoute_owner'
set timezone = 'UTC'
as $$
declare
    v_parent regclass;
    v_lower timestamptz;
    v_has_default boolean;
    v_id bigint;
    v_parts record;
    v_leaf regclass;
    v_writer name;
begin
    select s.parent, p.lower_bound into strict v_parent, v_lower
    from core.partition_sets as s, core.periods(s.parent) as p where p.period = p_period;
    select coalesce(bool_or(l.lower_cell is null), false) into v_has_default
    from core.leaves(p_period) as l where l.leaf = any(p_old_leaves);
    insert into core.repartitions (parent, period, lower_bound, old_leaves, prefixes, has_default)
    values (v_parent, p_period, v_lower, p_old_leaves, p_prefixes, v_has_default)
    returning repartition_id into v_id;
    select * into v_parts from core.repartition_parts(v_id);

    execute format('create table %s (like %s including generated) partition by range (cell)', v_parts.staging, p_period);
    execute format('comment on table %s is %L', v_parts.staging, format('New leaves of %s, until they take their place.', p_period));
    perform core.skip_position_statistics(v_parts.staging::regclass);
    perform core.stage_leaf(v_id, u.prefix) from unnest(p_prefixes) as u (prefix);
    if v_has_default then
        perform core.stage_leaf(v_id, '');
    end if;

    -- The log table must not be UNLOGGED, because a crash would empty it and lose the recorded changes.
    execute format('create table %s as select %s from %s with no data', v_parts.log, v_parts.key, v_parent);
    -- Without a replica identity, a publication of all tables would forbid deleting from the log.
    execute format('alter table %s replica identity full', v_parts.log);
    execute format('comment on table %s is %L', v_parts.log, format('Keys of rows of %s that changed while its leaves are replaced.', p_period));
    for v_writer in
        select distinct r.rolname
        from pg_catalog.pg_class as c
        cross join lateral pg_catalog.aclexplode(c.relacl) as a
        inner join pg_catalog.pg_roles as r on r.oid = a.grantee
        where c.oid = v_parent and a.privilege_type in ('INSERT', 'UPDATE', 'DELETE') and a.grantee <> c.relowner
    loop
        execute format('grant insert on %s to %I', v_parts.log, v_writer);
    end loop;

    -- For speed, generate a trigger function for this repartition alone, and give it no SET clauses. Writing a row
    -- takes 12 microseconds, and the generated function adds 6, whereas a generic function with EXECUTE and a
    -- search_path took 52. Because the generated function sets no search_path, every name in it must be
    -- schema-qualified.
    execute format(
        'create function %1$s() returns trigger language plpgsql volatile security invoker as $body$
        begin
            if tg_op <> ''INSERT'' then insert into %1$s select %2$s; end if;
            if tg_op <> ''DELETE'' then insert into %1$s select %3$s; end if;
            return null;
        end $body$',
        v_parts.log,
        (select string_agg('old.' || k, ', ') from unnest(string_to_array(v_parts.key, ', ')) as k),
        (select string_agg('new.' || k, ', ') from unnest(string_to_array(v_parts.key, ', ')) as k)
    );
    execute format('comment on function %s() is %L', v_parts.log, format('Log the key of a changed row of %s.', p_period));
    execute format('revoke all on function %s() from public', v_parts.log);

    -- Create the triggers last, because that blocks writers until the commit. CREATE TRIGGER waits for transactions
    -- that are already writing, so their changes, which are not in the log table, are committed before the rows are
    -- copied to the new partitions.
    foreach v_leaf in array p_old_leaves loop
        execute format(
            'create trigger _900_log_change after insert or update or delete on %s for each row execute function %s()',
            v_leaf, v_parts.log
        );
    end loop;
    return v_id;
end
$$;

comment on function core.begin_repartition(regclass, regclass[], text[]) is
'Starts replacing some leaf partitions of a time partition with one new leaf partition per geohash prefix. If the default partition is among the old partitions, it gets a replacement too. The function creates the new partitions empty and unattached, and starts logging changes to the old partitions. Returns the id of the repartition.';
