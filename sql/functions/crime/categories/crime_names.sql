create or replace function core.crime_names()
returns table (published_category text, category text, named_category text, crimes bigint)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with loaded as materialized (
    select core.unmarked_name(d.published_category) as published_category, d.category, count(*) as crimes
    from core.crime_data as d
    group by 1, 2
)
select l.published_category, l.category, n.category, l.crimes
from loaded as l
inner join core.crime_categories_of(array(select distinct a.published_category from loaded as a)) as n
    on n.published_category = l.published_category
$$;

comment on function core.crime_names() is
'Lists the names that publishers gave to the stored crimes. Each name comes with its stored category and with the category that core.crime_categories_of currently maps it to (null if the name is unknown).';
