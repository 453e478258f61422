create or replace function core.judge_crime_names(p_crimes regclass) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
begin
    execute format(
        'with names as materialized (select distinct published_category from %s)
        insert into core.public_crime_names (published_category)
        select n.published_category from names as n
        where core.is_public_crime(n.published_category)
        on conflict do nothing',
        p_crimes
    );
end
$$;

comment on function core.judge_crime_names(regclass) is
'Adds the public names among the crimes of a table to core.public_crime_names. It is for crimes that arrive without '
'a trigger, as those of an archive do.';
