create or replace function core.with_road_crossings(p_crossings core.road_crossing[], p_pieces core.walk_piece[])
returns core.road_crossing[]
language plpgsql stable parallel safe security invoker
as $$
declare
    -- core.crossings_of_legs has judged the shorter stretches.
    v_width_m constant float8 := 40;
    v_found core.road_crossing[] := p_crossings;
    v_starts_m float8[] := '{0}';
    v_piece core.walk_piece;
    v_crossing core.road_crossing;
    v_n integer := 0;
    v_first integer;
    v_road text;
    v_is_main boolean;
begin
    foreach v_piece in array p_pieces loop
        v_n := v_n + 1;
        v_starts_m[v_n + 1] := v_starts_m[v_n] + v_piece.length_m;
        v_is_main := v_piece.kind in ('trunk', 'primary', 'secondary');
        continue when case when v_first is null then not v_is_main else v_is_main and v_piece.name = v_road end;
        v_road := v_piece.name;
        -- A road that only changes its name is still the same road.
        continue when v_is_main and v_first is not null and cosd(
            core.bearing(st_pointn(p_pieces[v_n - 1].geom, -2)::point, st_startpoint(v_piece.geom)::point)
            - core.bearing(st_startpoint(v_piece.geom)::point, st_pointn(v_piece.geom, 2)::point)) > cosd(45);
        if v_first > 1 and v_starts_m[v_n] - v_starts_m[v_first] > v_width_m then
            v_crossing := core.crossing_along_road(p_pieces[v_first - 1:v_n], v_starts_m[v_first - 1:v_n]);
            -- A crossing of the other carriageway, at either end, has taken her across already.
            v_found := core.with_crossing(v_found, v_crossing, v_starts_m[v_first], v_starts_m[v_n]);
        end if;
        v_first := case when v_is_main then v_n end;
    end loop;
    return v_found;
end
$$;

comment on function core.with_road_crossings(core.road_crossing[], core.walk_piece[]) is
'Adds a crossing wherever a walk follows the centre line of a main road, and leaves it on the other side.';
grant execute on function core.with_road_crossings(core.road_crossing[], core.walk_piece[]) to saferoute_api;
