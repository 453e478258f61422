create or replace function core.tg_crime_data__judge_names() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    with new_names as materialized (
        select c.published_category from changed as c where c.source <> 'people'
        except
        select p.published_category from core.public_crime_names as p
    )

    insert into core.public_crime_names (published_category)
    select n.published_category from new_names as n
    where core.is_public_crime(n.published_category)
    on conflict do nothing;
    return null;
end
$$;

comment on function core.tg_crime_data__judge_names() is
'Adds the public names among the crimes that a statement has written to core.public_crime_names.';
