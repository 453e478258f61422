create or replace function core.protect_trafficking(p_crimes regclass) returns boolean
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_category constant text := 'human trafficking';
    v_names text[];
    v_source text;
    v_old_category text;
begin
    execute format('select array(select distinct published_category from %s where category <> $1)', p_crimes)
    into v_names using v_category;
    v_names := array(
        select n.published_category from core.crime_categories_of(v_names) as n where n.category = v_category
    );
    if v_names = '{}' then
        return false;
    end if;
    for v_source, v_old_category in
        execute format('select distinct source, category from %s where published_category = any($1)', p_crimes)
        using v_names
    loop
        insert into core.source_categories (source, category) values (v_source, v_category) on conflict do nothing;
        -- The operator may have hidden the old category, and the new one must not bring these crimes to light.
        insert into core.crime_precision (source, category, level)
        select v_source, v_category, earlier.level
        from core.precision_level(v_source, v_old_category, null) as earlier
        where earlier.coarseness > coalesce((
            select l.coarseness from core.precision_level(v_source, v_category, null) as l
        ), 0)
        on conflict (source, category) do update set level = excluded.level;
    end loop;
    execute format('update %s set category = $1 where published_category = any($2) and category <> $1', p_crimes)
    using v_category, v_names;
    return true;
end
$$;

comment on function core.protect_trafficking(regclass) is
'Gives the category "human trafficking" to the crimes of a table whose names say so. Up to release 1.1.0 they had '
'other categories, which archives still have. Returns whether there were any; the risk then needs a refresh.';
