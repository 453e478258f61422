create or replace function analytics.area_counts(p_area_id integer, p_month date, p_is_covered boolean)
returns table (category text, crimes bigint)
language plpgsql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
set max_parallel_workers_per_gather = '0'
set jit = 'off'
rows 23
as $$
declare
    v_area core.areas;
begin
    select a.* into v_area from core.areas as a where a.area_id = p_area_id;
    return query
    with counts as (
        select p.category, count(*) as crimes
        from core.analysts_crimes as p
        where p.month = date_trunc('month', p_month::timestamp)::date
            and st_y(p.geom) between st_ymin(v_area.geom) and st_ymax(v_area.geom)
            and st_x(p.geom) between st_xmin(v_area.geom) and st_xmax(v_area.geom)
            and case
                when not st_intersects(v_area.geom, p.geom) then false
                -- A crime on the line between two areas counts only for the first.
                else st_contains(v_area.geom, p.geom) or not exists (
                    select 1 from core.areas as o
                    where (o.city_id, o.layer) = (v_area.city_id, v_area.layer) and o.area_id < p_area_id
                        and st_touches(o.geom, p.geom)
                )
            end
        group by p.category
    )

    select k.category, analytics.known_count(n.crimes, p_is_covered) as crimes
    from core.crime_categories as k left join counts as n on k.category = n.category
    where k.category not like '%reported by people';
end
$$;

comment on function analytics.area_counts(integer, date, boolean) is
'Counts the crimes of an area and a month for crimes_by_area_month, which knows whether they are covered.';
grant execute on function analytics.area_counts(integer, date, boolean) to analyst;
