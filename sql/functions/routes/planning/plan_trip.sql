create or replace function core.plan_trip(p_city core.cities, p_to_city core.cities, p_wish core.walk_wish) returns core.trip
language plpgsql stable parallel safe security invoker
as $$
declare
    v_needs constant core.walker_needs := p_wish.needs;
    v_city_ids constant integer[] := array[p_city.city_id, p_to_city.city_id];
    v_last constant integer := cardinality(p_wish.stops);
    v_has_closures constant boolean := (
        -- The order rules out a scan of the other cities' closures.
        select c.city_id from core.road_closures as c where c.city_id = any(v_city_ids) order by c.city_id limit 1) is not null;
    v_when core.time_window;
    v_ends record;
    v_stop record;
    v_circles circle[];
    v_trip core.trip;
begin
    if v_has_closures then
        v_when := core.walk_minutes(
            p_city.city_id, p_wish.depart_at, core.likely_duration(
            st_transform(p_wish.stops[1], p_city.utm_srid)::point <-> st_transform(p_wish.stops[v_last], p_city.utm_srid)::point,
            v_needs.speed_mps));
    end if;
    v_ends := core.trip_ends(p_city, p_to_city, p_wish.stops[1], p_wish.stops[v_last], v_when, v_needs);
    v_trip.city_id := p_city.city_id;
    v_trip.to_city_id := p_to_city.city_id;
    v_trip.depart_at := p_wish.depart_at;
    v_trip.speed_mps := v_needs.speed_mps;
    v_trip := core.with_darkness(v_trip, p_wish.stops);
    v_trip.from_distance_m := v_ends.from_distance_m;
    v_trip.to_distance_m := v_ends.to_distance_m;
    v_trip.from_obstacle := v_ends.from_obstacle;
    v_trip.to_obstacle := v_ends.to_obstacle;
    v_trip.edge_ids := array[v_ends.from_edge];
    v_trip.fractions := array[v_ends.from_fraction];
    for v_n in 2..v_last - 1 loop
        v_stop := core.nearest_street(
            p_city, p_wish.stops[v_n], (select l.component from core.road_links as l where l.edge_id = v_ends.from_edge), v_when,
            -- Do not prefer streets on the ground here, because the user may have placed this stop on a bridge in order
            -- to cross it.
            p_prefers_ground => false);
        if v_stop.edge_id is null then
            perform core.fail('SR011', st_astext(p_wish.stops[v_n]));
        end if;
        v_trip.edge_ids := v_trip.edge_ids || v_stop.edge_id;
        v_trip.fractions := v_trip.fractions || v_stop.fraction;
    end loop;
    v_trip.edge_ids := v_trip.edge_ids || v_ends.to_edge;
    v_trip.fractions := v_trip.fractions || v_ends.to_fraction;
    if v_has_closures then
        v_trip := core.with_open_end(p_to_city, v_trip, p_wish, v_when);
    end if;
    v_trip.avoided := case when p_wish.avoid = '{}' then '{}' else core.avoided_keys(v_city_ids, p_wish.avoid, v_trip.lamps_off) end;
    if v_needs.is_step_free or v_needs.keep_away is not null then
        v_circles := core.circles_on_map(array[p_city, p_to_city], v_needs.keep_away);
        v_trip.needs_notice := core.needs_notice(v_needs, v_trip.edge_ids, v_circles);
        if v_needs.is_step_free then
            v_trip.is_step_free := true;
            v_trip := core.with_step_free_stops(v_trip, p_wish.stops, p_city.utm_srid, v_when);
        end if;
        if v_needs.keep_away is not null then
            v_trip := core.with_keep_away(v_trip, p_city.utm_srid, v_circles);
        end if;
    end if;
    -- Compute the straight-line length only if the city has closures. Its only use is to estimate how long the walk
    -- takes, and so which closures apply to it.
    v_trip.straight_m := 0;
    if v_has_closures then
        v_trip.straight_m := (
            select sum(s.at <-> s.next_at)
            from (
                select p.at, lead(p.at) over (order by u.n) as next_at
                from unnest(v_trip.edge_ids, v_trip.fractions) with ordinality as u (edge_id, fraction, n)
                cross join lateral core.link_point(u.edge_id, u.fraction) as p (at)
            ) as s);
    end if;
    return v_trip;
end
$$;

comment on function core.plan_trip(core.cities, core.cities, core.walk_wish) is
'Snap a trip''s stops (EPSG:4326, at least two) to the streets, using core.trip_ends for the start and the destination. Raises SR011 if a stop is over 300 m from any street, SR012 if no step-free way leads near it, and SR170 for an unknown street name.';
grant execute on function core.plan_trip(core.cities, core.cities, core.walk_wish) to saferoute_api;
