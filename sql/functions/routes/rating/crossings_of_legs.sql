create or replace function core.crossings_of_legs(
    p_edge_ids bigint[], p_from_fractions float8[], p_to_fractions float8[], p_legs bigint[], p_starts_m float8[]
) returns core.road_crossing[]
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    -- A staggered junction, or both carriageways of a road, are one crossing if they lie within this distance.
    v_width_m constant float8 := 40;
    -- If neither junction has a marked crossing within 30 m, there is none on this much of the road between them.
    v_unmarked_width_m constant float8 := 60;
    v_worse constant text[] := '{marked,unmarked,forbidden}';
    v_this record;
    v_arrived_m float8;
    v_side float8;
    v_crossing text;
    v_crossed_m float8;
    v_last core.road_crossing;
    v_found core.road_crossing[] := '{}';
begin
    for v_this in
        select l.starts_m + abs(c.fraction - l.from_fraction) * l.length_m as at_m, a.arrives, c.side, c.road, c.crossing
        from (
            select u.leg, u.starts_m, p_from_fractions[u.leg] as from_fraction, p_to_fractions[u.leg] as to_fraction, e.length_m, e.road_contacts
            from unnest(p_legs, p_starts_m) as u (leg, starts_m)
            inner join core.road_edges as e on e.edge_id = p_edge_ids[u.leg]
        ) as l
        cross join lateral unnest(l.road_contacts) as c
        cross join lateral (select c.is_before = (l.from_fraction < l.to_fraction)) as a (arrives)
        where c.fraction between symmetric l.from_fraction and l.to_fraction
            and c.fraction <> case when a.arrives then l.from_fraction else l.to_fraction end
        order by l.leg, at_m, a.arrives desc
    loop
        if v_this.arrives then
            v_arrived_m := v_this.at_m;
            v_side := v_this.side;
            v_crossing := v_this.crossing;
            continue;
        end if;
        -- The walk crosses the road if it leaves it soon after arriving, and on the other side.
        if cosd(v_this.side - v_side) < -0.5 and v_this.at_m - v_arrived_m
            <= (case when 'marked' in (v_crossing, v_this.crossing) then v_width_m else v_unmarked_width_m end) then
            if v_arrived_m - v_crossed_m <= v_width_m and coalesce(v_this.road = v_last.road, true) then
                v_found := trim_array(v_found, 1);
            else
                v_last := (v_arrived_m, null, 'marked');
            end if;
            v_last.road := coalesce(v_last.road, v_this.road);
            v_last.crossing := v_worse[greatest(
                array_position(v_worse, v_last.crossing), array_position(v_worse, v_crossing), array_position(v_worse, v_this.crossing))];
            v_found := v_found || v_last;
            v_crossed_m := v_this.at_m;
        end if;
        v_arrived_m := null;
    end loop;
    return v_found;
end
$$;

comment on function core.crossings_of_legs(bigint[], float8[], float8[], bigint[], float8[]) is
'Returns the places at which a walk crosses a main road, in walking order. The first three arguments are those of core.found_walk. p_legs are the indexes of its edges that have road contacts, and p_starts_m the distances along the walk at which they begin.';
grant execute on function core.crossings_of_legs(bigint[], float8[], float8[], bigint[], float8[]) to saferoute_api;
