create or replace function core.kept_tablespace(p_old regclass) returns name
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_tablespace name;
begin
    select t.spcname into v_tablespace
    from pg_catalog.pg_class as c inner join pg_catalog.pg_tablespace as t on c.reltablespace = t.oid
    where c.oid = p_old;
    if not has_tablespace_privilege('saferoute_owner', v_tablespace, 'create') then
        raise insufficient_privilege using message = format(
            '%s lies in the tablespace %2$I, where its replacement cannot be created. Run '
            '`grant create on tablespace %2$I to saferoute_owner`, and then the command again', p_old, v_tablespace
        );
    end if;
    return v_tablespace;
end
$$;

comment on function core.kept_tablespace(regclass) is
'Returns the tablespace of a leaf or its index for what replaces it, or null if that is the default. Raises an error '
'if we may not use it, because moving the rows to the main disk could fill that.';
