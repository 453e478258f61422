create or replace function core.step_free_stop(
    p_edge_id bigint, p_fraction float8, p_other_stops bigint[], p_when core.time_window,
    out edge_id bigint, out fraction float8
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    c_reach_m constant float8 := 50;
    v_cut_off bigint[] := core.step_free_island(p_edge_id);
    v_island bigint[];
    v_at point;
    v_way record;
begin
    edge_id := p_edge_id;
    fraction := p_fraction;
    if v_cut_off is null or v_cut_off @> (p_other_stops || p_edge_id) then
        return;
    end if;
    v_at := core.link_point(p_edge_id, p_fraction);
    for v_way in
        with near as materialized (
            select l.edge_id from core.road_links as l where l.bounds && core.box_around(circle(v_at, c_reach_m))
        )

        select e.edge_id, e.length_m, st_linelocatepoint(m.line, v_at::geometry) as fraction
        from near as n
        inner join core.road_edges as e on e.edge_id = n.edge_id
        inner join core.road_edges as own on own.edge_id = p_edge_id
        inner join core.cities as c on c.city_id = own.city_id
        cross join lateral st_setsrid(core.line_in_metres(e.geom, c.utm_srid), 0) as m (line)
        where e.city_id + 0 = own.city_id and e.component = own.component and e.level in (0, own.level)
            and (e.estate is null or e.estate = own.estate) and st_distance(m.line, v_at::geometry) <= c_reach_m
        order by st_distance(m.line, v_at::geometry), e.edge_id
    loop
        continue when v_way.edge_id = any(v_cut_off) or core.is_closed_edge(v_way.edge_id, p_when);
        v_island := core.step_free_island(v_way.edge_id);
        if v_island is null or v_island @> (p_other_stops || v_way.edge_id) then
            edge_id := v_way.edge_id;
            -- A stop just beside a junction would add a turn there and back.
            fraction := case
                when abs(v_way.fraction - round(v_way.fraction)) * v_way.length_m < 0.1 then round(v_way.fraction)
                else v_way.fraction
            end;
            return;
        end if;
        v_cut_off := v_cut_off || v_island;
    end loop;
    edge_id := null;
end
$$;

comment on function core.step_free_stop(bigint, float8, bigint[], core.time_window) is
'Returns a stop of a walk unchanged, unless it lies on a step barrier, or barriers cut it off from the streets and '
'from the edges p_other_stops. It is then moved to the nearest way that is open (see core.walk_minutes) and not cut '
'off. edge_id is null if there is none within 50 m.';
grant execute on function core.step_free_stop(bigint, float8, bigint[], core.time_window) to saferoute_api;
