create or replace function core.routes_without_risk(
    p_city core.cities, p_trip core.trip, p_found core.found_walk[], p_aversions float8[], p_max_detour float8
) returns core.offered_walk[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_found core.found_walk[] := p_found;
    v_highest constant float8 := (select max(a) from unnest(p_aversions) as a);
    v_shortest core.offered_walk[];
begin
    if not exists (select from unnest(p_found) as f where f.aversion = 0) then
        v_found := v_found || core.find_walk(p_trip, 0);
    end if;
    if p_trip.is_dark is not true then
        v_shortest := core.routes_of(p_city, p_trip, v_found, '{0}', p_max_detour);
        if (v_shortest[1].fast_m > 0 or v_shortest[1].unmarked_crossings <> '{}') is not true then
            return v_shortest;
        end if;
    end if;
    return core.routes_of(p_city, p_trip, v_found, array[0, v_highest], p_max_detour);
end
$$;

comment on function core.routes_without_risk(core.cities, core.trip, core.found_walk[], float8[], float8) is
'Returns the walks to offer if none of the walks found is covered by crime data. These are the shortest walk and, after dark or if that walk meets traffic, also the walk for the highest aversion.';
revoke all on function core.routes_without_risk(core.cities, core.trip, core.found_walk[], float8[], float8) from public;
grant execute on function core.routes_without_risk(core.cities, core.trip, core.found_walk[], float8[], float8) to saferoute_api;
