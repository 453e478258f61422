create or replace function core.flag_implausible_points(p_place geometry, p_at timestamptz, p_points core.journey_points[])
returns core.journey_points[]
language plpgsql stable parallel safe security invoker
as $$
declare
    v_earlier core.journey_points [];
    v_are_plausible boolean [];
begin
    if not core.has_leap(p_place, p_at, p_points) then
        return p_points;
    end if;
    -- Compare the new positions with several earlier ones, not only with the last. That position may itself be wrong,
    -- and would then make every correct position after it look like a GPS jump.
    select core.recent_points(j, p_points[1].recorded_at - interval '1 microsecond', true) into v_earlier
    from core.journeys as j
    where j.journey_id = p_points[1].journey_id;
    select core.plausible_points(array_agg(p.geom), array_agg(p.recorded_at), array_agg(p.accuracy_m)) into v_are_plausible
    from unnest(v_earlier || p_points) as p;
    for v_n in 1..cardinality(p_points) loop
        if not v_are_plausible[cardinality(v_earlier) + v_n] then
            p_points[v_n].accuracy_m := -1;
        end if;
    end loop;
    return p_points;
end
$$;

comment on function core.flag_implausible_points(geometry, timestamptz, core.journey_points[]) is
'Returns the new positions of a watched walk, in order, with the implausible ones (see core.plausible_points) marked as invalid. p_place and p_at give the position before them, if any. The watch ignores where an invalid position lies, and takes it only as evidence that the phone is still sending.';
grant execute on function core.flag_implausible_points(geometry, timestamptz, core.journey_points[]) to saferoute_tasks;
