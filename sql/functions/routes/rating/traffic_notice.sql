create or replace function core.traffic_notice(p_found core.found_walk[], p_route core.offered_walk) returns text
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return (
        select 'The map has no speed limits or sidewalks, so the main roads of this walk may be fast and have no sidewalk.'
        from (select w.* from unnest(p_found) as w where w.aversion = p_route.best_for limit 1) as w
        cross join lateral unnest(w.edge_ids, w.from_fractions, w.to_fractions) as u (edge_id, from_fraction, to_fraction)
        inner join core.road_edges as e on e.edge_id = u.edge_id
        where e.highway in ('primary', 'secondary')
        having sum(abs(u.to_fraction - u.from_fraction) * e.length_m) > 200
    );
end
$$;

comment on function core.traffic_notice(core.found_walk[], core.offered_walk) is
'Returns the notice for a map without tags for speed or sidewalks, or null if p_route follows primary and secondary roads for at most 200 m. Trunk roads count as fast without such tags.';
grant execute on function core.traffic_notice(core.found_walk[], core.offered_walk) to saferoute_api;
