create or replace function core.non_crimes(p_published text[]) returns setof text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with hints as materialized (select core.crime_words(h.words) as words, h.is_crime from core.non_crime_words as h)

select n.published_category
from core.crime_categories_of(p_published) as n
cross join lateral (select core.crime_words(n.published_category) offset 0) as w (words)
where (n.category is null or n.category = 'other' and 'noncriminal' = any(w.words))
    and not exists (select from core.crime_category_names as e where e.published_name = lower(btrim(n.published_category)))
    and (select bool_and(not h.is_crime) from hints as h where w.words @> h.words)
$$;

comment on function core.non_crimes(text[]) is
'Returns those of a publisher''s names that are no crimes, by core.non_crime_words. A name in core.crime_category_names is always a crime.';
