create or replace function analytics.crimes_in(area geometry, since date default null, until date default null)
returns table (city text, occurred_at timestamptz, time_precision text, category text, geom geometry)
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
declare
    v_area constant geometry := core.as_area(area, 'area');
begin
    perform core.warn_of_gaps(v_area, 'the area', since, until);
    return query
    select c.name, p.*
    from core.cities as c
    cross join lateral core.public_crimes(
        c, v_area, coalesce(since::timestamp at time zone c.time_zone, '-infinity'), least(until::timestamp at time zone c.time_zone, now() + interval '2 days')
    ) as p
    order by p.occurred_at, st_x(p.geom), st_y(p.geom), p.category collate "C", p.time_precision collate "C";
end
$$;

comment on function analytics.crimes_in(geometry, date, date) is
'Returns the rows of the view crimes that lie in a polygon, from the day `since` until the day before `until`, on the city''s clocks. It reads only the partitions of that time and place, through their spatial indexes. It warns if the data do not cover all of them (see coverage).';
grant execute on function analytics.crimes_in(geometry, date, date) to analyst;
