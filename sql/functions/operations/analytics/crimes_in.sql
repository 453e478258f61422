create or replace function analytics.crimes_in(area geometry, since date default null, until date default null)
returns table (city text, occurred_at timestamptz, time_precision text, category text, geom geometry)
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set max_parallel_workers_per_gather = '0' -- A join calls this for each area, and would start workers each time.
set work_mem = '64MB'
as $$
declare
    v_area constant geometry := core.as_area(area, 'area');
begin
    perform core.warn_of_gaps(v_area, 'the area', since, until);
    return query
    select c.city, c.occurred_at, c.time_precision, c.category, c.geom
    from core.analysts_crimes as c
    where st_intersects(v_area, c.geom)
        and (since is null or c.local_time >= since) and (until is null or c.local_time < until)
    order by c.occurred_at, st_x(c.geom), st_y(c.geom), c.nth;
end
$$;

comment on function analytics.crimes_in(geometry, date, date) is
'Returns the rows of the view crimes that lie in a polygon, from the day `since` until the day before `until`, '
'on the city''s clocks. It warns if the data do not cover all of them (see coverage).';
grant execute on function analytics.crimes_in(geometry, date, date) to analyst;
