create or replace function core.winding_edges(p_city_ids integer[], p_circles circle[]) returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    return array(
        select l.edge_id
        from unnest(p_circles) as c (area)
        inner join core.road_links as l on l.bounds && core.box_around(c.area)
        where l.city_id + 0 = any(p_city_ids) and l.length_m >= (l.source_at <-> l.target_at) + 1 and case
            -- The edge is too short to reach the circle.
            when (l.source_at <-> center(c.area)) + (l.target_at <-> center(c.area)) > 2 * radius(c.area) + l.length_m
                then false
            when core.distance_to_box(center(c.area), l.bounds) > radius(c.area) then false
            when l.source_at ~= l.target_at then true
            -- A line of this length cannot stray further than this from the straight line between its ends.
            else sqrt(l.length_m ^ 2 - (l.source_at <-> l.target_at) ^ 2) / 2 > least(
                core.distance_to_box(center(c.area), l.bounds) / 10,
                radius(c.area) - greatest(l.source_at <-> center(c.area), l.target_at <-> center(c.area)))
        end
    );
end
$$;

comment on function core.winding_edges(integer[], circle[]) is
'Returns the edges whose surcharge in these circles (metres of the UTM zone) cannot be told from their ends and their '
'length. Their bends may cross the rim, or change their distance from the centre by over a tenth.';
grant execute on function core.winding_edges(integer[], circle[]) to saferoute_api;
