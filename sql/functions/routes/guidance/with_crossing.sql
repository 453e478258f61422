create or replace function core.with_crossing(
    p_crossings core.road_crossing[], p_new core.road_crossing, p_from_m float8, p_to_m float8
) returns core.road_crossing[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_width_m constant float8 := 40;
    v_known core.road_crossing;
begin
    foreach v_known in array p_crossings loop
        if v_known.road is not distinct from p_new.road
            and v_known.at_m between p_from_m - v_width_m and p_to_m + v_width_m then
            return p_crossings;
        end if;
    end loop;
    return case when p_new.at_m is null then p_crossings else p_new || p_crossings end;
end
$$;

comment on function core.with_crossing(core.road_crossing[], core.road_crossing, float8, float8) is
'Puts a crossing before the others, unless one of them crosses the same road on or near this stretch of the walk.';
grant execute on function core.with_crossing(core.road_crossing[], core.road_crossing, float8, float8)
to saferoute_api;
