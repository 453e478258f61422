create or replace function core.moved_points(p_points json, p_readable json, p_times tstzrange, p_by interval)
returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_agg(
    case
        when p.recorded_at <@ p_times then json_build_object(
            'recorded_at', p.recorded_at + p_by, 'lon', p.lon, 'lat', p.lat, 'speed_mps', p.speed_mps,
            'accuracy_m', p.accuracy_m, 'battery_pct', p.battery_pct
        )
        else e.point
    end
    order by p.nth
)
from core.read_points(p_readable) as p
inner join json_array_elements(p_points) with ordinality as e (point, nth) on p.nth = e.nth
$$;

comment on function core.moved_points(json, json, tstzrange, interval) is
'Returns a batch in which the points that were recorded within p_times are p_by later. p_readable is the batch '
'itself if it can be parsed, and otherwise its core.readable_points.';
grant execute on function core.moved_points(json, json, tstzrange, interval) to saferoute_api, saferoute_ingest;
