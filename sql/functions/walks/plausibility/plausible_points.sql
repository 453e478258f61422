create or replace function core.plausible_points(p_places geometry[], p_times timestamptz[], p_accuracies real[])
returns boolean[]
language plpgsql immutable strict parallel safe security invoker
as $$
declare
    v_places geometry [] := '{}';
    v_times timestamptz [] := '{}';
    v_are_likely boolean [];
    v_are_plausible boolean [] := '{}';
    v_usable integer := 0;
    v_last integer;
begin
    -- Look for jumps only among positions with an accuracy of 200 m or better (rated "good" or "poor"). Less accurate
    -- ones scatter widely or keep giving the location of one cell tower, and would make correct positions look like
    -- jumps.
    for v_n in 1..cardinality(p_places) loop
        if core.position_quality(p_accuracies[v_n]) in ('good', 'poor') then
            v_places := array_append(v_places, p_places[v_n]);
            v_times := array_append(v_times, p_times[v_n]);
        end if;
    end loop;
    v_are_likely := core.likely_points(v_places, v_times);
    if cardinality(v_places) = cardinality(p_places) then
        return v_are_likely;
    end if;
    for v_n in 1..cardinality(p_places) loop
        case core.position_quality(p_accuracies[v_n])
            when 'invalid' then
                v_are_plausible[v_n] := false;
            when 'useless' then
                v_are_plausible[v_n] := v_last is null
                    or core.metres_apart(p_places[v_last], p_places[v_n]) - p_accuracies[v_n]
                    <= 50 + 70 * date_part('epoch', p_times[v_n] - p_times[v_last]);
            else
                v_usable := v_usable + 1;
                v_are_plausible[v_n] := v_are_likely[v_usable];
                v_last := case when v_are_likely[v_usable] then v_n else v_last end;
        end case;
    end loop;
    return v_are_plausible;
end
$$;

comment on function core.plausible_points(geometry[], timestamptz[], real[]) is
'Returns, for each position (EPSG:4326) in time order, whether it is plausible given its accuracy. Invalid GPS fixes and impossible jumps (see core.likely_points) are not plausible. The watch, alerts, tracks and the live stream all use this rule.';
grant execute on function core.plausible_points(geometry[], timestamptz[], real[])
to saferoute_api, saferoute_live, saferoute_tasks;
