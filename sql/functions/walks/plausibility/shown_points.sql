create or replace function core.shown_points(p_places geometry[], p_times timestamptz[], p_accuracies real[])
returns boolean[]
language plpgsql immutable strict parallel safe security invoker
as $$
declare
    v_are_shown boolean [] := core.plausible_points(p_places, p_times, p_accuracies);
    v_last integer;
begin
    for v_n in 1..cardinality(p_places) loop
        continue when not v_are_shown[v_n];
        if core.position_quality(p_accuracies[v_n]) <> 'good' then
            v_are_shown[v_n] := core.supersedes(
                p_places[v_n], p_times[v_n], p_accuracies[v_n], p_places[v_last], p_times[v_last], p_accuracies[v_last]
            );
            continue when not v_are_shown[v_n];
        end if;
        v_last := v_n;
    end loop;
    return v_are_shown;
end
$$;

comment on function core.shown_points(geometry[], timestamptz[], real[]) is
'Returns, for each position (EPSG:4326) in time order, whether it is shown to people. It is shown if it is plausible and supersedes the previously shown one (core.supersedes).';
grant execute on function core.shown_points(geometry[], timestamptz[], real[])
to saferoute_api, saferoute_live, saferoute_tasks;
