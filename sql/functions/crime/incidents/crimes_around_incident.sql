create or replace function ops.crimes_around_incident(p_report_id uuid) returns json
language sql stable strict parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.incidents_along(c.city_id, r.geom)
from core.incident_reports as r
cross join lateral core.place_at(r.geom) as c
cross join lateral core.city_data_period(c.city_id) as p (period)
where r.report_id = p_report_id and core.is_covered(c.city_id, r.geom, p.period)
$$;

comment on function ops.crimes_around_incident(uuid) is
'Counts the crimes within 75 m of a reported incident in the last year of the city''s data, by offence class, in the same way as for routes. Returns null if no police source covers those streets.';
grant execute on function ops.crimes_around_incident(uuid) to operator;
