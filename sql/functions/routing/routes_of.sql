create or replace function core.routes_of(
    p_trip core.trip, p_found core.found_walk[], p_aversions float8[], p_max_detour float8
) returns core.route[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_city_id constant integer := p_trip.city_id;
    v_utm_srid constant integer := (select c.utm_srid from core.cities as c where c.city_id = v_city_id);
    -- Not joined: the terms of all neighbourhoods would be copied for each leg.
    v_here constant record := core.risk_terms(v_city_id, p_trip.depart_at);
    v_there record := v_here;
begin
    if p_trip.to_city_id <> v_city_id then
        v_there := core.risk_terms(p_trip.to_city_id, p_trip.depart_at);
    end if;
    return (
        select array_agg(r.route order by w.aversions)
        from (
            select
                array_agg(f.aversion order by f.aversion) as aversions, max((f.walk).aversion) as best_for,
                (f.walk).edge_ids, (f.walk).from_fractions, (f.walk).to_fractions
            from core.fitting_walks(p_found, p_aversions, p_max_detour) as f
            group by (f.walk).edge_ids, (f.walk).from_fractions, (f.walk).to_fractions
        ) as w
        -- Walk by walk: its legs come in order then, and are never sorted.
        cross join lateral (
            with legs as (
                select
                    u.leg, core.street_name(e.name, e.highway) as street, e.is_lit,
                    abs(u.to_fraction - u.from_fraction) * e.length_m as length_m, l.all_density is not null as is_known,
                    case
                        when l.city_id = v_city_id then core.link_risk(
                            l.all_density, l.street_density, l.neighbourhood,
                            v_here.all_factors, v_here.street_factors, v_here.mean_risk)
                        else core.link_risk(
                            l.all_density, l.street_density, l.neighbourhood,
                            v_there.all_factors, v_there.street_factors, v_there.mean_risk)
                    end as risk,
                    case
                        when u.from_fraction = 0 and u.to_fraction = 1 then e.geom
                        when u.from_fraction = 1 and u.to_fraction = 0 then st_reverse(e.geom)
                        else core.cut_street(e.geom, v_utm_srid, u.from_fraction, u.to_fraction)
                    end as geom
                from unnest(w.edge_ids, w.from_fractions, w.to_fractions)
                    with ordinality as u (edge_id, from_fraction, to_fraction, leg)
                inner join core.road_edges as e on e.edge_id = u.edge_id
                inner join core.road_links as l on l.edge_id = u.edge_id
            )

            select (
                w.aversions, true,
                array_agg((q.leg, q.street, q.length_m, q.ends_m - q.length_m, q.risk, q.is_known, q.geom, q.is_lit)::core.leg),
                sum(q.length_m),
                coalesce(sum(q.length_m) filter (where q.is_known), 0),
                sum(q.length_m * q.risk),
                w.best_for,
                coalesce(sum(q.length_m) filter (where q.is_lit), 0),
                coalesce(sum(q.length_m) filter (where not q.is_lit), 0)
            )::core.route as route
            from (
                select l.*, sum(l.length_m) over (order by l.leg rows unbounded preceding) as ends_m from legs as l order by l.leg
            ) as q
        ) as r
    );
end
$$;

comment on function core.routes_of(core.trip, core.found_walk[], float8[], float8) is
'The walks to offer, by core.fitting_walks, with their legs: the same walk only once, the least averse first.';
revoke all on function core.routes_of(core.trip, core.found_walk[], float8[], float8) from public;
grant execute on function core.routes_of(core.trip, core.found_walk[], float8[], float8) to saferoute_api;
