create or replace function core.crime_categories_of(p_published text[])
returns table (published_category text, category text)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with exact as materialized (
    select p.name, n.category
    from (select distinct u.name from unnest(p_published) as u (name)) as p
    left join core.crime_category_names as n on n.published_name = lower(btrim(p.name))
),
-- Splitting all known names into words is slow, so it is done only if a name has no exact match.
asked as materialized (
    select e.name, core.crime_words(e.name) as words from exact as e where e.category is null
),
known as materialized (
    select core.crime_words(c.published_name) as words, c.published_name, c.category
    from core.crime_category_names as c
    where exists (select from asked)
),
same as (
    select distinct on (n.words) n.words, n.category
    from known as n
    where n.words <> '{}'
    order by n.words, n.published_name
),
hints as materialized (
    select core.crime_words(h.words) as words, h.category, c.severity
    from core.crime_category_words as h left join core.crime_categories as c on c.category = h.category
    where exists (select from asked)
),
told as materialized (
    select a.name, h.words, h.category, h.severity
    from asked as a
    cross join unnest(a.words) as w (word)
    inner join (select x.*, y.word from hints as x cross join unnest(x.words) as y (word)) as h on h.word = w.word
    group by a.name, h.words, h.category, h.severity
    having count(*) = cardinality(h.words)
),
gravest as (
    select distinct on (t.name) t.name, t.category
    from told as t
    -- Ignore a matching keyword rule if a more specific rule, with the same words and more, also matches. This keeps
    -- "attempted murder" from being classed as "murder".
    where not exists (select from told as m where m.name = t.name and m.words @> t.words and m.words <> t.words)
        -- Keywords without a category, such as "accident", overrule all others except those of an attack.
        and (t.category is not null or not core.names_violence(t.name))
    order by t.name, t.category is not null, t.severity desc, t.category
)
select e.name, e.category from exact as e where e.category is not null
union all
select a.name, coalesce(s.category, g.category)
from asked as a
left join same as s on s.words = a.words
left join gravest as g on g.name = a.name
$$;

comment on function core.crime_categories_of(text[]) is
'Maps the crime names that publishers use to our categories. It first looks for the exact name in core.crime_category_names, and then for a name in that table with the same words. Failing that, it takes the most severe category that core.crime_category_words gives for the name''s words. The category is null if nothing matches.';
