create or replace function core.storable_points(
    p_user_id uuid, p_journey_id uuid, p_points json, p_since timestamptz, p_until timestamptz, p_near box
) returns table (
    journey_id uuid, recorded_at timestamptz, cell text, user_id uuid, geom geometry,
    speed_mps real, accuracy_m real, battery_pct real
)
language sql stable parallel safe security invoker
as $$
select
    p_journey_id,
    p.recorded_at,
    public.st_geohash(public.st_makepoint(p.lon, p.lat), 5),
    p_user_id,
    public.st_point(p.lon, p.lat, 4326),
    p.speed_mps,
    p.accuracy_m,
    p.battery_pct
from core.read_points(p_points) as p
where p.recorded_at >= p_since and p.recorded_at < p_until and point(p.lon, p.lat) <@ p_near
    and (p.lon <> 0 or p.lat <> 0)
$$;

comment on function core.storable_points(uuid, uuid, json, timestamptz, timestamptz, box) is
'Returns the points of a JSON array with the columns of core.journey_points. It keeps only points that were recorded in [p_since, p_until) and lie within the box p_near (in degrees). The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.storable_points(uuid, uuid, json, timestamptz, timestamptz, box) to saferoute_api;
