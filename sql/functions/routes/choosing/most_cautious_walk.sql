create or replace function core.most_cautious_walk(p_found core.found_walk[]) returns core.found_walk
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_best integer := 1;
begin
    for v_n in 2..cardinality(p_found) loop
        if p_found[v_n].aversion > p_found[v_best].aversion then
            v_best := v_n;
        end if;
    end loop;
    return p_found[v_best];
end
$$;

comment on function core.most_cautious_walk(core.found_walk[]) is
'Returns the walk that was found for the highest risk aversion, even if it exceeds the detour limit.';
grant execute on function core.most_cautious_walk(core.found_walk[]) to saferoute_api;
