create or replace function core.main_way(
    p_segments core.walk_segment[], p_metres float8[], p_first integer, p_until_m float8,
    out name text, out kind text, out metres float8
)
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_last constant integer := least(cardinality(p_segments), greatest(p_first, width_bucket(p_until_m, p_metres)));
    v_way_m float8;
    v_score float8;
    v_best float8 := '-infinity';
begin
    for v_n in p_first..v_last loop
        continue when v_n > p_first and core.is_same_way(p_segments[v_n], p_segments[v_n - 1]);
        v_way_m := 0;
        for v_other in v_n..v_last loop
            if core.is_same_way(p_segments[v_n], p_segments[v_other]) then
                v_way_m := v_way_m + least(p_segments[v_other].length_m, p_until_m - p_metres[v_other]);
            end if;
        end loop;
        v_score := case when p_segments[v_n].name is null then v_way_m else 2 * v_way_m end;
        if v_score > v_best then
            v_best := v_score;
            name := p_segments[v_n].name;
            kind := case when name is null then p_segments[v_n].kind end;
            metres := v_way_m;
        end if;
        exit when v_way_m > 2 * (p_until_m - p_metres[p_first] - v_way_m);  -- No other way can win now.
    end loop;
end
$$;

comment on function core.main_way(core.walk_segment[], float8[], integer, float8) is
'Returns the street or path that makes up most of the route between segment p_first and the distance p_until_m, and the metres walked on it. The length of a named street counts double in this choice. p_metres holds each segment''s distance from the start of the route (starts_m).';
grant execute on function core.main_way(core.walk_segment[], float8[], integer, float8) to saferoute_api;
