create or replace function core.with_keep_away(
    p_trip core.trip, p_utm_srid integer, p_circles circle[]
) returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_city_ids constant integer[] := array[p_trip.city_id, p_trip.to_city_id];
    v_stops constant geometry := core.stop_points(p_trip);
    v_barred circle[];
begin
    select
        array_agg(c.area) filter (where d.stop_m > radius(c.area)),
        array_agg(c.area) filter (where d.stop_m <= radius(c.area))
    into v_barred, p_trip.entered_circles
    from unnest(p_circles) as c (area)
    cross join lateral st_distance(v_stops, center(c.area)::geometry) as d (stop_m);
    p_trip.kept_away := core.edges_into(v_city_ids, p_utm_srid, v_barred);
    if p_trip.entered_circles is not null or p_trip.kept_away && p_trip.edge_ids then
        p_trip.near_pieces := core.near_pieces(
            p_trip, p_circles, p_trip.edge_ids || core.winding_edges(v_city_ids, p_trip.entered_circles));
    end if;
    return p_trip;
end
$$;

comment on function core.with_keep_away(core.trip, integer, circle[]) is
'Makes a trip keep away from circles (metres of the UTM zone). A circle is barred, unless it contains a stop. Its '
'streets then cost more towards the centre, because the walker must still get away, or home.';
grant execute on function core.with_keep_away(core.trip, integer, circle[]) to saferoute_api;
