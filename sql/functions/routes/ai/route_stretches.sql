create or replace function core.route_stretches(
    p_city core.cities, p_segments json, p_is_dark boolean, p_week_part integer, p_period tstzrange
) returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_most constant integer := 300;
    v_as_of constant timestamptz := coalesce(
        (select r.refreshed_at from core.city_risk as r where r.city_id = p_city.city_id), '-infinity');
    v_stretches jsonb;
    v_uncounted text[];
begin
    if json_array_length(p_segments) > v_most then
        perform core.fail('SR018', format('The route is %s km long. Send a route of at most %s km for analysis.', json_array_length(p_segments) / 10, v_most / 10));
    end if;
    loop
        with segments as (
            select
                s.i, s.from_m, s.to_m, s.risk, s.covered_share, s.isolated_m, s.isolation_reason,
                st_geohash(st_lineinterpolatepoint(st_geomfromgeojson(s.geometry), 0.5), 7) as cell
            from rows from (
                json_to_recordset(p_segments)
                as (from_m float8, to_m float8, risk float8, covered_share float8, isolated_m float8, isolation_reason text, geometry json)
            ) with ordinality as s (from_m, to_m, risk, covered_share, isolated_m, isolation_reason, geometry, i)
            -- Skip a last segment of zero length, unless it is the only segment.
            where s.to_m > s.from_m or s.i = 1
        ),

        marked as (
            select s.*, greatest(s.to_m - s.from_m, 0.01) as weight, s.i - row_number() over (partition by s.cell order by s.i) as island
            from segments as s
        ),

        stretches as (
            select
                m.cell, min(m.from_m) as from_m, max(m.to_m) as to_m,
                sum(m.risk * m.weight) / sum(m.weight) as risk,
                sum(m.covered_share * m.weight) / sum(m.weight) as covered_share,
                sum(m.isolated_m) as isolated_m,
                (array_agg(m.isolation_reason order by m.isolated_m desc, m.i))[1] as isolation_reason
            from marked as m
            group by m.cell, m.island
        )

        select
            jsonb_agg(jsonb_build_object(
                'from_m', s.from_m, 'to_m', s.to_m, 'cell', s.cell,
                'risk', round(s.risk::numeric, 4), 'covered_share', round(s.covered_share::numeric, 2), 'figures', k.figures,
                'isolated_m', round(s.isolated_m::numeric, 1), 'isolation_reason', s.isolation_reason, 'is_dark', p_is_dark
            ) order by s.from_m),
            array_agg(distinct s.cell) filter (where s.covered_share > 0 and k.figures is null)
        into v_stretches, v_uncounted
        from stretches as s
        left join core.cell_figures_kept as k
            on s.covered_share > 0 and k.city_id = p_city.city_id and k.cell = s.cell and k.week_part = p_week_part and k.as_of = v_as_of;
        exit when v_uncounted is null;
        perform core.cache_cell_figures(p_city, v_uncounted, p_week_part, p_period, v_as_of);
    end loop;
    return v_stretches;
end
$$;

comment on function core.route_stretches(core.cities, json, boolean, integer, tstzrange) is
'Merges the segments that core.route_safety returns into stretches. A stretch is a run of consecutive segments in the same geohash cell. It has from_m, to_m, cell, risk, covered_share, isolated_m, isolation_reason, is_dark and figures. figures holds the crime counts of core.cell_figures: {} if there were no crimes, and null if no crime data covers the stretch. Raises SR018 for a walk of more than 30 km.';
grant execute on function core.route_stretches(core.cities, json, boolean, integer, tstzrange) to saferoute_api;
