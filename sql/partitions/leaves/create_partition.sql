create or replace function core.create_partition(
    p_parent regclass, p_above regclass, p_name text, p_is_filled_first boolean default false
) returns regclass
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set role = 'saferoute_owner' -- saferoute_owner must own the new table in order to archive it later.
as $$
declare
    v_name constant text := format('%I.%I', split_part(core.qualified_name(p_parent), '.', 1), p_name);
begin
    -- LIKE omits the foreign keys, which ATTACH adds and validates itself. If they already existed, ATTACH would merge
    -- them with the parent's, which locks the referenced table against readers.
    execute format(
        'create table %s (like %s including all excluding comments excluding identity %s) %s %s',
        v_name, p_above,
        case when p_is_filled_first then 'excluding indexes' end,
        case when p_above = p_parent then 'partition by range (cell)' end,
        'tablespace ' || quote_ident(core.partition_tablespace(p_parent, p_above))
    );
    if not p_is_filled_first then
        perform core.finish_partition(p_parent, v_name::regclass);
    end if;
    return v_name::regclass;
end
$$;

comment on function core.create_partition(regclass, regclass, text, boolean) is
'Creates an unattached partition for the set p_parent: a period if p_above is the set itself, or a leaf if p_above is '
'a period. Every partition is made here. It gets the columns, constraints, indexes and tablespace of p_above. With '
'p_is_filled_first it gets no indexes, and the caller builds them and then calls core.finish_partition.';
