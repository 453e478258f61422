create or replace function core.likely_street(p_position geometry, p_edge_id bigint, p_distance_m float8) returns text
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_reach_m constant float8 := p_distance_m + 20;
begin
    perform from core.road_edges as e where e.edge_id = p_edge_id and e.privacy is null and core.is_back_way(e.highway, e.is_lit);
    if not found then
        return null;
    end if;
    perform from core.map_features as f
    where f.min_zoom >= 14 and f.layer = 'buildings' and st_dwithin(f.geom, st_transform(p_position, 3857), 0.3);
    if not found then
        return null;
    end if;
    return (
        select coalesce(e.sidewalk_of, e.name)
        from core.road_edges as e
        cross join lateral st_distance(e.geom::geography, p_position::geography) as d (metres)
        where e.geom && core.expand_metres(p_position, v_reach_m) and e.level = 0 and e.privacy is null and e.is_lit is not false
            and (e.sidewalk_of is not null or e.name is not null and e.highway ~ '^(residential|living_street|pedestrian|unclassified|tertiary|secondary|primary)')
            and d.metres <= v_reach_m
        order by d.metres
        limit 1);
end
$$;

comment on function core.likely_street(geometry, bigint, float8) is
'Returns the street that a house without an address probably faces, if its nearest way p_edge_id, p_distance_m away, is a back way. The street is at most 20 m farther away, and not known to be unlit. Returns null if the position (EPSG:4326) is in no building.';
grant execute on function core.likely_street(geometry, bigint, float8) to saferoute_api;
