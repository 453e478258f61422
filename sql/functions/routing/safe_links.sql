create or replace function core.safe_links(p_city_id integer, p_bounds box, p_at timestamptz, p_minutes float8, p_is_dark boolean)
returns table (
    edge_id bigint, source bigint, target bigint, direction smallint, length_m float8, risk float8, is_known boolean, chord lseg
)
language plpgsql stable strict parallel safe security invoker rows 5000
set search_path = core, public, pg_temp
as $$
declare
    v_terms constant record := core.risk_terms(p_city_id, p_at);
    -- Copy the arrays into variables, because fields of a record would be unpacked again for every link.
    v_all_factors constant float8[] := v_terms.all_factors;
    v_street_factors constant float8[] := v_terms.street_factors;
    v_middle constant point := center(p_bounds);
    v_closed constant record := core.closed_at(
        array[p_city_id], p_at, v_middle, v_middle, p_minutes * 60 * core.walking_speed() / 1.3);
begin
    return query
    select l.edge_id, l.source, l.target, l.walkable_direction, l.length_m, r.risk, l.all_density is not null, lseg(l.source_at, l.target_at)
    from core.road_links as l
    cross join lateral (select core.assumed_risk(l, v_all_factors, v_street_factors, v_terms.mean_risk)) as r (risk)
    where l.city_id + 0 = p_city_id and l.bounds && p_bounds
        and least(l.source_at <-> v_middle, l.target_at <-> v_middle) <= 1.01 * width(p_bounds) / 2
        and not (l.all_density is not null and r.risk >= 0.5) and not (p_is_dark and l.night_penalty > 0)
        and l.base_penalty < 1
        and l.edge_id not in (select unnest(v_closed.edge_ids))
        and l.source not in (select unnest(v_closed.vertex_ids)) and l.target not in (select unnest(v_closed.vertex_ids));
end
$$;

comment on function core.safe_links(integer, box, timestamptz, float8, boolean) is
'Returns the links of a city within the circle that fills the square p_bounds (metres of its UTM zone) that are safe to walk. Such a link stays open for p_minutes from p_at, has an unknown risk or one below 0.5, is not isolated if it is dark, and has no full penalty for traffic.';
grant execute on function core.safe_links(integer, box, timestamptz, float8, boolean) to saferoute_api;
