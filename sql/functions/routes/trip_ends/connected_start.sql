create or replace function core.connected_start(
    p_city core.cities, p_position geometry, out edge_id bigint, out fraction float8, out distance_m float8
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_gap_m constant float8 := 30; -- As in core.trip_ends.
    v_start record := core.walk_end(p_city, p_position, true);
    v_main record;
begin
    if v_start.edge_id is null then
        perform core.fail('SR011', st_astext(p_position));
    end if;
    if v_start.component <> 1 then
        v_main := core.walk_end(p_city, p_position, true, 1);
        if v_main.edge_id is not null
            and (v_main.gap_m <= v_start.gap_m + v_gap_m or core.parts_meet(p_city, p_position, v_start.component, 1, v_gap_m)) then
            v_start := v_main;
        end if;
    end if;
    edge_id := v_start.edge_id;
    fraction := v_start.fraction;
    distance_m := v_start.distance_m;
end
$$;

comment on function core.connected_start(core.cities, geometry) is
'Returns the core.walk_end of a start (EPSG:4326) that has no destination. It is in the largest component of the streets, unless a gap of more than 30 m separates the walker from that. Raises SR011 if no street is within 300 m.';
grant execute on function core.connected_start(core.cities, geometry) to saferoute_api;
