create or replace function core.unearned_aversions(p_routes core.offered_walk[], p_is_dark boolean) returns float8[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_aversions float8[];
begin
    for v_n in 2..cardinality(p_routes) loop
        if p_routes[1].aversions[1] = 0 and not core.earns_label(p_routes[v_n], p_routes[1], p_is_dark) then
            v_aversions := v_aversions || p_routes[v_n].best_for;
        end if;
    end loop;
    return v_aversions;
end
$$;

comment on function core.unearned_aversions(core.offered_walk[], boolean) is
'Returns the aversions whose walks fail core.earns_label, or null if there are none.';
grant execute on function core.unearned_aversions(core.offered_walk[], boolean) to saferoute_api;
