create or replace function ops.register_user_data(
    relation regclass, description text, user_column text default 'user_id', secrets text[] default '{}'
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_table pg_catalog.pg_class;
    v_mistake text;
    v_part regclass;
begin
    select c.* into strict v_table from pg_catalog.pg_class as c where c.oid = relation;
    v_mistake := case
        when v_table.relkind not in ('r', 'p') then 'it is not a table'
        when not core.is_own_table(relation) then 'it is a partition, or a table of Safe Route'
        when not exists (
            select from pg_catalog.pg_attribute as a
            where a.attrelid = relation and a.attname = user_column and a.atttypid = 'uuid'::regtype
        ) then format('it has no column %I of type uuid', user_column)
        when not secrets <@ array(select a.attname::text from pg_catalog.pg_attribute as a where a.attrelid = relation)
            then format('not all of %s are its columns', secrets)
        when core.hides_rows(relation) then 'row-level security may hide its rows. Make saferoute_owner its owner'
    end;
    if v_mistake is not null then
        raise invalid_parameter_value using message = format('Cannot register %s, because %s', relation, v_mistake);
    end if;
    if not has_schema_privilege('saferoute_owner', v_table.relnamespace, 'usage') then
        execute format('grant usage on schema %s to saferoute_owner', v_table.relnamespace::regnamespace);
    end if;
    execute format('grant select, delete on %s to saferoute_owner', relation);
    -- A published table refuses deletions unless it has a replica identity.
    for v_part in
        select c.oid from pg_catalog.pg_class as c
        where (c.oid = relation or c.oid in (select t.relid from pg_partition_tree(relation) as t))
            and c.relkind = 'r' and c.relreplident = 'd' and pg_get_replica_identity_index(c.oid) is null
    loop
        execute format('alter table %s replica identity full', v_part);
    end loop;
    delete from core.user_data as d where d.erase_order < 0 and core.qualified_name(d.relation) is null;
    insert into core.user_data (relation, user_column, erase_order, description, secrets)
    values (
        relation, user_column, (select least(min(d.erase_order), 0) - 1 from core.user_data as d), description, secrets
    )
    on conflict on constraint user_data_pkey do update set
        user_column = excluded.user_column, description = excluded.description, secrets = excluded.secrets;
end
$$;

comment on function ops.register_user_data(regclass, text, text, text[]) is
'Registers a table of your own, so that a person''s rows in it are exported and erased with the rest of their data. '
'The person reads the description in the export, which leaves out the columns in secrets. The table that was '
'registered last is erased first, and all before those of Safe Route, so foreign keys do not get in the way.';
