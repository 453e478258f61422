create or replace function core.accept_crime_suggestions(p_names text[]) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
with accepted as (
    insert into core.crime_category_names (published_name, category)
    select s.published_name, s.category
    from core.crime_name_suggestions as s
    where s.published_name = any(p_names) and s.category is not null
    on conflict (published_name) do nothing
    returning published_name
)

update core.crime_name_suggestions as s set is_accepted = true
where s.published_name in (select a.published_name from accepted as a)
$$;

comment on function core.accept_crime_suggestions(text[]) is
'Gives these names, trimmed and in lower case, the categories that a model suggested. A name that already has a '
'category keeps it, because a model never overrules an operator. Stored crimes need core.correct_crime_categories.';
