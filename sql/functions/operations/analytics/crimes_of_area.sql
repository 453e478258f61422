create or replace function analytics.crimes_of_area(p_area_id integer, p_month date) returns table (category text, crimes bigint)
language plpgsql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
rows 23
as $$
declare
    v_area record;
    v_first constant date := date_trunc('month', p_month::timestamp)::date;
begin
    select a.* into v_area from analytics.areas as a where a.id = p_area_id;
    perform core.warn_of_gaps(v_area.geom, 'the area', v_first, (v_first + interval '1 month')::date);
    return query
    with counts as materialized (
        select v.category, v.crimes from analytics.crimes_by_area_month as v
        where v.city = v_area.city and v.layer = v_area.layer and v.area = v_area.area and v.month = v_first
    )
    select k.category, n.crimes
    from core.crime_categories as k left join counts as n on n.category = k.category
    where k.category not like '%reported by people';
end
$$;

comment on function analytics.crimes_of_area(integer, date) is
'Returns the counts of crimes_by_area_month for an area and the month that contains the given day. A count is null if there are no data.';
grant execute on function analytics.crimes_of_area(integer, date) to analyst;
