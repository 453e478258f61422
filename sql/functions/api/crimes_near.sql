create or replace function api.crimes_near(
    lon float8,
    lat float8,
    radius_m float8 default 250,
    since timestamptz default null,
    until timestamptz default null
) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.crimes_near(
    core.position(crimes_near.lon, crimes_near.lat), crimes_near.radius_m, crimes_near.since, crimes_near.until)
$$;

comment on function api.crimes_near(float8, float8, float8, timestamptz, timestamptz) is
'List reported crimes around a position as GeoJSON. The response has at most 1,000 crimes, nearest first, within radius_m (at most 5,000). Without since and until, it covers the last 12 months for which there is data. If is_covered is false, no source reports on that place, so an empty result does not mean that it is safe. Crimes that may have happened in private, or whose kind is unknown, have a coarsened position and time, which also apply to the radius, the period and distance_m.';
alter function api.crimes_near(float8, float8, float8, timestamptz, timestamptz) owner to saferoute_api;
grant execute on function api.crimes_near(float8, float8, float8, timestamptz, timestamptz) to web_anon, authenticated, integrator;
