create or replace function core.safe_links(
    p_city_id integer, p_bounds box, p_at timestamptz, p_minutes float8, p_is_dark boolean, p_estate integer default 0
)
returns table (
    edge_id bigint, source bigint, target bigint, direction smallint, length_m float8, risk float8, is_known boolean, chord lseg
)
language plpgsql stable strict parallel safe security invoker rows 5000
set search_path = core, public, pg_temp
set work_mem = '32MB'
as $$
declare
    v_terms constant record := core.risk_terms(p_city_id, p_at);
    -- Copy the arrays into variables, because fields of a record would be unpacked again for every link.
    v_all_factors constant float8[] := v_terms.all_factors;
    v_street_factors constant float8[] := v_terms.street_factors;
    v_middle constant point := center(p_bounds);
    v_when constant core.time_window := core.walk_minutes(p_city_id, p_at, p_minutes * interval '1 minute');
    v_lamps_off constant text[] := core.lamps_off(array[p_city_id], p_at, p_minutes * interval '1 minute');
    -- Imports give neighbouring edges and vertices similar ids, so closures are looked up for blocks of ids at once.
    v_block constant integer := 256;
begin
    return query
    with links as materialized (
        select
            l.edge_id, l.source, l.target, l.walkable_direction, l.length_m, r.risk, l.all_density is not null as is_known,
            lseg(l.source_at, l.target_at) as chord
        from core.road_links as l
        cross join lateral (select core.assumed_risk(l, v_all_factors, v_street_factors, v_terms.mean_risk)) as r (risk)
        where l.city_id + 0 = p_city_id and l.bounds && p_bounds
            and least(l.source_at <-> v_middle, l.target_at <-> v_middle) <= 1.01 * width(p_bounds) / 2
            and not (l.all_density is not null and r.risk >= 0.5) and not (p_is_dark and l.night_penalty > 0)
            and (l.lamp_hours is null or l.lamp_hours <> all(v_lamps_off))
            and l.base_penalty < 1 and (l.estate is null or l.estate = p_estate)
    ),

    blocks as (
        select distinct unnest(array[b.edge, b.source, b.target]) * v_block as first_id
        from (select distinct l.edge_id / v_block, l.source / v_block, l.target / v_block from links as l) as b (edge, source, target)
    ),

    closed as materialized (
        select array_remove(array_agg(k.edge_id), null) as edge_ids, array_remove(array_agg(k.vertex_id), null) as vertex_ids
        from blocks as b
        cross join lateral (
            select c.edge_id, c.vertex_id
            from core.closures_during(v_when, v_middle, v_middle, 0) as c
            where c.edge_id between b.first_id and b.first_id + v_block - 1 or c.vertex_id between b.first_id and b.first_id + v_block - 1
            offset 0 -- keeps the planner from reading all closures instead of looking them up
        ) as k
    )

    select l.* from links as l
    where l.edge_id not in (select unnest(c.edge_ids) from closed as c)
        and l.source not in (select unnest(c.vertex_ids) from closed as c)
        and l.target not in (select unnest(c.vertex_ids) from closed as c);
end
$$;

comment on function core.safe_links(integer, box, timestamptz, float8, boolean, integer) is
'Returns the links of a city within the circle that fills the square p_bounds (metres of its UTM zone) that are safe to walk. Such a link stays open for p_minutes from p_at, has an unknown risk or one below 0.5, is not isolated if it is dark, and has no full penalty for traffic. It is public, or belongs to p_estate.';
grant execute on function core.safe_links(integer, box, timestamptz, float8, boolean, integer) to saferoute_api;
