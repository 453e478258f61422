create or replace function core.walk_exposure(
    p_walk core.found_walk, p_trip core.trip, out exposure_m float8, out known_m float8, out isolated_m float8, out penalty_m float8
)
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    -- A walk lies in one city or two. A join would copy the factors of all neighbourhoods for each leg.
    v_here constant record := core.risk_terms(p_trip.city_id, p_trip.depart_at);
    v_there record := v_here;
begin
    if p_trip.to_city_id <> p_trip.city_id then
        v_there := core.risk_terms(p_trip.to_city_id, p_trip.depart_at);
    end if;
    with legs as (
        select abs(u.to_fraction - u.from_fraction) * l.length_m as length_m, l.all_density is not null as is_known,
            case l.city_id
                when p_trip.city_id then core.assumed_risk(l, v_here.all_factors, v_here.street_factors, v_here.mean_risk)
                else core.assumed_risk(l, v_there.all_factors, v_there.street_factors, v_there.mean_risk)
            end as risk, n.isolation,
            l.night_penalty + case when not n.is_lit then l.unlit_penalty else 0 end as night_penalty
        from unnest(p_walk.edge_ids, p_walk.from_fractions, p_walk.to_fractions) as u (edge_id, from_fraction, to_fraction)
        inner join core.road_links as l on l.edge_id = u.edge_id
        inner join core.road_edges as e on e.edge_id = u.edge_id
        cross join lateral core.lighting(e, p_trip.lamps_off) as n
    )

    select
        sum(l.length_m * l.risk), coalesce(sum(l.length_m) filter (where l.is_known), 0),
        sum(l.length_m * l.isolation), sum(l.length_m * l.night_penalty)
    into exposure_m, known_m, isolated_m, penalty_m
    from legs as l;
end
$$;

comment on function core.walk_exposure(core.found_walk, core.trip) is
'Returns a walk''s totals at the time of its trip: metres weighted by risk, metres covered by a source, isolated metres, and metres weighted by the night penalty.';
grant execute on function core.walk_exposure(core.found_walk, core.trip) to saferoute_api;
