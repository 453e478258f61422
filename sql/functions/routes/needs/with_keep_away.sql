create or replace function core.with_keep_away(
    p_trip core.trip, p_utm_srid integer, p_circles circle[]
) returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_stops constant geometry := st_collect(array(
        select core.link_point(s.edge_id, s.fraction)::geometry
        from unnest(p_trip.edge_ids, p_trip.fractions) as s (edge_id, fraction)
    ));
    v_barred constant circle[] := array(
        select c.area from unnest(p_circles) as c (area)
        where st_distance(v_stops, center(c.area)::geometry) > radius(c.area)
    );
begin
    p_trip.kept_away := core.edges_into(array[p_trip.city_id, p_trip.to_city_id], p_utm_srid, v_barred);
    if cardinality(v_barred) < cardinality(p_circles) or p_trip.kept_away && p_trip.edge_ids then
        p_trip.near_pieces := core.near_pieces(p_trip, p_utm_srid, p_circles, v_stops);
    end if;
    return p_trip;
end
$$;

comment on function core.with_keep_away(core.trip, integer, circle[]) is
'Makes a trip keep away from circles (metres of the UTM zone). A circle is barred, unless it contains a stop. Its '
'streets then cost more towards the centre, because the walker must still get away, or home.';
grant execute on function core.with_keep_away(core.trip, integer, circle[]) to saferoute_api;
