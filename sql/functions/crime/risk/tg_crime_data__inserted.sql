create or replace function core.tg_crime_data__inserted() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    insert into core.crime_changes (sign, occurred_at, time_precision, category, geom, is_by_people, source, published_category)
    select 1, n.occurred_at, n.time_precision, n.category, n.geom, n.source = 'people', n.source, n.published_category
    from new_rows as n;
    return null;
end
$$;

comment on function core.tg_crime_data__inserted() is
'Record inserted crimes in core.crime_changes for the next core.refresh_risk().';
