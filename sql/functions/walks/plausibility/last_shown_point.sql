create or replace function core.last_shown_point(p_points core.journey_points[]) returns core.journey_points
language plpgsql stable parallel safe security invoker
as $$
declare
    v_newest core.journey_points;
    v_are_shown boolean [];
begin
    select core.shown_points(array_agg(p.geom), array_agg(p.recorded_at), array_agg(p.accuracy_m)) into v_are_shown
    from unnest(p_points) as p;
    for v_n in 1..cardinality(p_points) loop
        if v_are_shown[v_n] then
            v_newest := p_points[v_n];
        end if;
    end loop;
    return v_newest;
end
$$;

comment on function core.last_shown_point(core.journey_points[]) is
'Returns the last of these positions, which are in time order, that core.shown_points accepts, or null if there is none.';
grant execute on function core.last_shown_point(core.journey_points[]) to saferoute_api, saferoute_live, saferoute_tasks;
