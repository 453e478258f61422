create or replace function core.cut_at_closure(p_city core.cities, p_trip core.trip, p_destination geometry)
returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_last constant integer := cardinality(p_trip.edge_ids);
    v_when constant core.time_window := core.trip_minutes(p_trip);
    v_path record;
    v_edge_ids bigint[];
    v_fractions float8[];
begin
    if not exists (
        select from core.road_closures as c
        where c.city_id in (p_trip.city_id, p_trip.to_city_id) and c.month = v_when.month and c.feature_id is not null
    ) then
        return null;
    end if;
    -- These are the start, which may be at the closure already, and the end of each way that she would take.
    v_path := core.find_path(p_trip, v_last - 1, 0, p_is_open => false);
    v_edge_ids := p_trip.edge_ids[v_last - 1] || v_path.edge_ids;
    v_fractions := p_trip.fractions[v_last - 1] || v_path.to_fractions;
    -- Some closures may have a way round. So try the places at which the path enters one, the last first.
    for v_n in reverse cardinality(v_edge_ids) - 1..1 loop
        continue when core.is_closed_edge(v_edge_ids[v_n], v_when)
            or not core.is_closed_edge(v_edge_ids[v_n + 1], v_when);
        p_trip.edge_ids[v_last] := v_edge_ids[v_n];
        p_trip.fractions[v_last] := v_fractions[v_n];
        continue when (core.find_path(p_trip, v_last - 1, 0, p_is_open => true)).cost is null;
        -- The map's own hours, such as those of a park, give no such walk.
        exit when not exists (select from core.layer_closures(v_edge_ids[v_n + 1], v_when));
        p_trip.closed_end_edge := v_edge_ids[v_n + 1];
        p_trip.to_obstacle := 'closed';
        p_trip.to_distance_m := core.link_point(v_edge_ids[v_n], v_fractions[v_n])
            <-> st_transform(p_destination, p_city.utm_srid)::point;
        return p_trip;
    end loop;
    return null;
end
$$;

comment on function core.cut_at_closure(core.cities, core.trip, geometry) is
'For a trip without an open walk, returns one that ends at the layer''s closure that cuts its destination (EPSG:4326, '
'in p_city) off. Returns null if something else does.';
grant execute on function core.cut_at_closure(core.cities, core.trip, geometry) to saferoute_api;
