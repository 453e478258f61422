create or replace function core.correct_crime_categories(p_name text default null)
returns table (published_category text, old_category text, category text, crimes bigint)
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    return query
    with names as materialized (
        select n.published_category, n.category as old_category, coalesce(n.named_category, 'other') as category
        from core.crime_names() as n
        where n.category <> coalesce(n.named_category, 'other')
            and (p_name is null or lower(btrim(n.published_category)) = lower(btrim(p_name))
                or core.crime_words(n.published_category) = core.crime_words(p_name))
    ),
    corrected as (
        update core.crime_data as d set category = n.category
        from names as n
        where core.unmarked_name(d.published_category) = n.published_category and d.category = n.old_category
        returning d.source, n.published_category, n.old_category, d.category
    ),
    published as (
        insert into core.source_categories (source, category) select distinct c.source, c.category from corrected as c on conflict do nothing
    )
    select c.published_category, c.old_category, c.category, count(*)
    from corrected as c
    group by c.published_category, c.old_category, c.category
    order by count(*) desc, c.published_category;
end
$$;

comment on function core.correct_crime_categories(text) is
'Updates the category of stored crimes to the one that the publisher''s name for the crime currently maps to, and returns the changes. If p_name is given, only crimes with that name, in any spelling, are updated. Imports are blocked until the transaction ends. The caller must refresh the risk afterwards.';
