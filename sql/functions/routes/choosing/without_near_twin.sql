create or replace function core.without_near_twin(p_routes core.offered_walk[]) returns core.offered_walk[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_nearly_equal_m constant float8 := 30;
    v_last core.offered_walk := p_routes[3];
begin
    if v_last.length_m - p_routes[2].length_m < v_nearly_equal_m
        and core.route_advantages(p_routes[2], v_last) = '{}' then
        v_last.aversions := p_routes[2].aversions || v_last.aversions;
        return array[p_routes[1], v_last];
    end if;
    return p_routes;
end
$$;

comment on function core.without_near_twin(core.offered_walk[]) is
'Takes three walks. If the second is hardly shorter than the third and better in nothing, the third stands for both. '
'The shortest walk always stays, because apps compare the others with it.';
grant execute on function core.without_near_twin(core.offered_walk[]) to saferoute_api;
