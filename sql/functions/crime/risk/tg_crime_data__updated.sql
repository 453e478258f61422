create or replace function core.tg_crime_data__updated() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    insert into core.crime_changes (sign, occurred_at, time_precision, category, geom, is_by_people, source, published_category)
    select -1, o.occurred_at, o.time_precision, o.category, o.geom, o.source = 'people', o.source, o.published_category
    from old_rows as o
    union all
    select 1, n.occurred_at, n.time_precision, n.category, n.geom, n.source = 'people', n.source, n.published_category
    from new_rows as n;
    return null;
end
$$;

comment on function core.tg_crime_data__updated() is
'Record the old and the new version of updated crimes in core.crime_changes for the next core.refresh_risk(). This includes rows that move between partitions.';
