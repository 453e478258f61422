create or replace function core.objects_used_by(p_catalog regclass, p_object oid)
returns table (catalog regclass, object oid)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_words name[];
begin
    if p_catalog = 'pg_class'::regclass then
        return query
        select distinct d.refclassid::regclass, d.refobjid
        from pg_catalog.pg_rewrite as w
        inner join pg_catalog.pg_depend as d on d.classid = 'pg_rewrite'::regclass and d.objid = w.oid
        where w.ev_class = p_object and w.ev_type = '1' and d.refobjid <> p_object
            and d.refclassid in ('pg_class'::regclass, 'pg_proc'::regclass);
        return;
    end if;

    -- PostgreSQL does not record what the text of a function uses, so we take each of its words for a name.
    select array_agg(distinct coalesce(m.word[1], lower(m.word[2]))::name) into v_words
    from pg_catalog.pg_proc as p
    cross join
        lateral regexp_matches(
            coalesce(pg_get_function_sqlbody(p.oid), p.prosrc), '"([\w ]+)"|(\w+)', 'g'
        ) as m (word)
    where p.oid = p_object
        and not exists (
            select from core.installed_objects as o
            where o.name = format('function %s.%s', p.pronamespace::regnamespace, p.proname)
        )
        and not exists (
            select from pg_catalog.pg_depend as d
            where d.classid = 'pg_proc'::regclass and d.objid = p.oid and d.deptype = 'e'
        );

    return query
    select 'pg_class'::regclass, c.oid from pg_catalog.pg_class as c
    where c.relname = any(v_words)
    union all
    select 'pg_proc'::regclass, p.oid from pg_catalog.pg_proc as p
    where p.proname = any(v_words) and p.pronamespace <> 'pg_catalog'::regnamespace;
end
$$;

comment on function core.objects_used_by(regclass, oid) is
'Returns the relations and functions that a view (in the catalog pg_class) or a function (in pg_proc) uses directly. '
'It does not look into the functions of Safe Route or of an extension.';
