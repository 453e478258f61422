create or replace function core.is_long_way_out(p_trip core.trip) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_near_m constant float8 := 100;
    v_edge_id constant bigint := p_trip.edge_ids[1];
    v_when constant core.time_window := core.trip_minutes(p_trip);
    v_way_out_m float8;
begin
    if not exists (select from core.layer_closures(v_edge_id, v_when))
        or core.shared_closures(v_edge_id, p_trip.edge_ids[cardinality(p_trip.edge_ids)], v_when) <> '{}' then
        return false;
    end if;
    v_way_out_m := (core.closure_mouth(v_edge_id, core.link_point(v_edge_id, p_trip.fractions[1]), v_when)).distance_m;
    return coalesce(
        v_way_out_m > (select greatest(c_near_m, l.length_m) from core.road_links as l where l.edge_id = v_edge_id),
        true);
end
$$;

comment on function core.is_long_way_out(core.trip) is
'Returns whether a trip leads out of a layer''s closure from more than a block inside it. The search for such a walk '
'takes about ten times as long as for another.';
grant execute on function core.is_long_way_out(core.trip) to saferoute_api;
