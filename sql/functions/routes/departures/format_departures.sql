create or replace function core.format_departures(p_city core.cities, p_offers core.walk_offer[]) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_trip constant core.trip := p_offers[1].trip;
    v_walks constant core.found_walk[] := array(
        select (select w from unnest(o.found_walks) as w where w.aversion = o.routes[cardinality(o.routes)].best_for)
        from unnest(p_offers) as o);
    v_start constant geometry := (select st_startpoint(e.geom) from core.road_edges as e where e.edge_id = v_trip.edge_ids[1]);
    -- Never advise waiting for a morning hour before 06:00, because the streets are empty until then even if the sun is
    -- up.
    v_morning constant integer := 6;
    v_streets constant geometry := (
        select st_collect(e.geom) from core.road_edges as e
        where e.edge_id = any(array(select unnest(w.edge_ids) from unnest(v_walks) as w)));
    v_pieces constant core.near_piece[] := core.pieces_of_walks(v_trip, v_walks);
begin
    return (
        with departures as (
            select n, t.depart_at, t.is_dark, r.length_m, r.known_m, r.exposure_m, r.isolated_m, r.night_penalty_m,
                k.step_free_unknown_m, k.keep_away_m, k.warning, extract(hour from t.depart_at at time zone p_city.time_zone) as hour
            from generate_subscripts(p_offers, 1) as n
            cross join lateral unnest(array[p_offers[n].trip]) as t
            cross join lateral unnest(p_offers[n].routes[cardinality(p_offers[n].routes):]) as r
            cross join lateral core.needs_report(v_trip, v_walks[n], r, v_pieces) as k
        ),

        described as (
            select
                d.n, d.warning, d.known_m, d.exposure_m + case when d.is_dark then d.night_penalty_m else 0 end as cost,
                -- Do not advise waiting until a time between midnight and sunrise. Few crimes happen then because few
                -- people are out, which does not make a walker safer.
                d.n = 1 or d.hour >= 12 or d.hour >= v_morning and not core.is_dark(v_start, d.depart_at) as is_advisable,
                json_build_object(
                    'depart_at', d.depart_at,
                    'local_time', to_char(d.depart_at at time zone p_city.time_zone, 'YYYY-MM-DD"T"HH24:MI'),
                    'length_m', round(d.length_m::numeric, 1),
                    'duration_s', round((d.length_m / v_trip.speed_mps)::numeric),
                    'exposure', round(d.exposure_m::numeric, 1),
                    'isolated_m', core.rounded(d.isolated_m, 0.1),
                    'step_free_unknown_m', d.step_free_unknown_m,
                    'keep_away_m', d.keep_away_m,
                    'is_dark', d.is_dark,
                    'covered_share', round((d.known_m / nullif(d.length_m, 0))::numeric, 4)) as walk
            from departures as d
        )

        select json_build_object(
            'city', p_city.name,
            'time_zone', p_city.time_zone,
            'best', case when max(t.known_m) > 0 and core.risk_verdict(p_city.city_id) is distinct from 'chance'
                then (array_agg(t.walk order by t.cost, t.n) filter (where t.is_advisable))[1] end,
            'notice', nullif(concat_ws(' ', core.violence_notice(p_city.city_id, v_streets), case
                when coalesce(max(t.known_m), 0) = 0 then 'No source of crime data covers this walk: no hour is known to be safer.'
                when not bool_or(t.is_advisable) then 'The way is closed now, and opens only between midnight and sunrise: no hour is advised.'
            end, v_trip.needs_notice, case when v_trip.is_step_free or v_trip.to_obstacle = 'closed' then core.ends_notice(v_trip) end,
            (array_agg(t.warning order by t.n))[1]), ''),
            'departures', coalesce(json_agg(t.walk order by t.n), '[]'))
        from described as t
    );
end
$$;

comment on function core.format_departures(core.cities, core.walk_offer[]) is
'Build the response of api.safest_departure from the offers for a trip at several times. It compares the last walk of each offer, and leaves out an offer without walks. The best departure has the least exposure plus night penalty, and the earlier one wins a tie. Waiting until a time between midnight and sunrise is never advised.';
grant execute on function core.format_departures(core.cities, core.walk_offer[]) to saferoute_api;
