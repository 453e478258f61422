create or replace function core.postgis_leaks() returns setof text
language plpgsql stable security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_functions text;
    v_owner text;
begin
    select
        string_agg(format('public.%I(%s)', p.proname, oidvectortypes(p.proargtypes)), ', ' order by p.oid),
        min(p.proowner::regrole::text)
    into v_functions, v_owner
    from pg_catalog.pg_proc as p
    where p.pronamespace = 'public'::regnamespace and has_function_privilege('analyst', p.oid, 'execute')
        and p.proname ~ '^(st_estimated_?extent|_postgis_(stats|selectivity|join_selectivity|index_extent))$';
    if v_functions is null then
        return;
    end if;

    return query
    select distinct format(
        'analysts can read where people are through the statistics of %1$s. As the admin, run '
        '`select ops.forget_position_statistics(%1$L)`', core.qualified_name(s.root)
    )
    from core.sampled_positions() as s;

    return query
    select distinct format(
        'analysts can read where people are through a GiST index. Run `drop index %s`, and use SP-GiST instead',
        core.qualified_name(c.oid)
    )
    from pg_catalog.pg_index as i
    inner join pg_catalog.pg_class as c on i.indexrelid = c.oid
    inner join pg_catalog.pg_am as m on c.relam = m.oid
    inner join core.position_columns(i.indrelid) as a on a.attnum = any(i.indkey)
    where m.amname = 'gist' and not c.relispartition;

    return next format(
        'PostGIS can show analysts some crimes as exactly as you imported them. If those files are not public, give '
        'analysts exports instead of a login, or ask your provider or DBA to run, as %s, '
        '`revoke execute on function %s from public, analyst`', v_owner, v_functions
    );
end
$$;

comment on function core.postgis_leaks() is
'Says what analysts can learn if they may call the functions of PostGIS that read any table''s statistics and GiST '
'indexes. Only the owner of PostGIS can revoke those, which on a managed server is the provider.';
