create or replace function core.find_walks(
    p_trip core.trip, p_aversions float8[], p_max_detour float8, p_shortest core.found_walk default null
) returns core.found_walk[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_asked float8;
    v_aversion float8;
    v_walk core.found_walk;
    v_found core.found_walk[] := '{}';
begin
    if p_max_detour is not null then
        v_found := array_append(v_found, coalesce(p_shortest, core.find_walk(p_trip, 0)));
    end if;
    for v_asked in select distinct a from unnest(p_aversions) as a order by a desc loop
        -- Each pgRouting search is slow, so try a lower risk aversion only if the previous walk exceeds the detour
        -- limit.
        foreach v_aversion in array core.searched_aversions(p_aversions, p_max_detour) loop
            exit when exists (select from core.fitting_walks(v_found, array[v_asked], p_max_detour) as f
                where f.aversion = v_asked and (f.walk).aversion > v_aversion);
            continue when v_aversion > v_asked or exists (select from unnest(v_found) as f where f.aversion = v_aversion);
            v_walk := core.find_walk(p_trip, v_aversion, p_known_m => v_found[1].length_m);
            if v_walk.edge_ids is null then
                return '{}';
            end if;
            v_found := v_found || v_walk;
        end loop;
    end loop;
    return v_found;
end
$$;

comment on function core.find_walks(core.trip, float8[], float8, core.found_walk) is
'Find, with pgRouting, the candidate walks from which core.fitting_walks chooses. Returns an empty array if there is no walk. A caller that already has the shortest walk can pass it as p_shortest to save one search. The route engine finds the same walks in a thousandth of the time.';
grant execute on function core.find_walks(core.trip, float8[], float8, core.found_walk) to saferoute_api;
