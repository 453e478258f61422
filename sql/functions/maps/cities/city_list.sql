create or replace function core.city_list() returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(json_build_object(
    'name', c.name,
    'display_name', f.display_name,
    'country', f.country,
    'emergency_number', f.emergency_number,
    'bounds', core.bounds_array(c.walkable_bounds),
    'centre', json_build_array(round(st_x(m.middle)::numeric, 6), round(st_y(m.middle)::numeric, 6)),
    'time_zone', c.time_zone,
    'data_from', lower(p.period),
    'data_until', upper(p.period),
    'risk_test', (
        select r.summary from core.risk_test_results as r where r.city_id = c.city_id and p.period is not null),
    'is_demo', core.has_made_up_crimes(c.city_id)
) order by c.imported_at desc, c.city_id desc), '[]')
from core.cities as c
cross join lateral core.city_facts(c) as f
cross join lateral core.city_centre(c) as m (middle)
cross join lateral core.city_data_period(c.city_id) as p (period)
$$;

comment on function core.city_list() is
'List the imported cities, newest import first, with their names, bounds, centres, time zones, emergency numbers and the period that their crime data cover.';
grant execute on function core.city_list() to saferoute_api;
