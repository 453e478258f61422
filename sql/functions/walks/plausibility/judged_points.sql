create or replace function core.judged_points(p_journey core.journeys)
returns table (recorded_at timestamptz, geom geometry, is_likely boolean)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set max_parallel_workers_per_gather = '0'
as $$
declare
    v_places geometry [];
    v_times timestamptz [];
    v_accuracies real [];
begin
    select
        array_agg(p.geom order by p.recorded_at, p.cell),
        array_agg(p.recorded_at order by p.recorded_at, p.cell),
        array_agg(p.accuracy_m order by p.recorded_at, p.cell)
    into v_places, v_times, v_accuracies
    from core.journey_points as p
    where p.journey_id = p_journey.journey_id
        and p.recorded_at >= p_journey.points_from
        and p.recorded_at < p_journey.points_until
        and p.cell = any(p_journey.cells);
    return query select p.recorded_at, p.geom, p.is_drawn from core.line_points(v_places, v_times, v_accuracies) as p;
end
$$;

comment on function core.judged_points(core.journeys) is
'Returns the positions of a journey (EPSG:4326) in order, each with a flag that says whether it is drawn in the journey''s track. core.line_points makes that decision.';
grant execute on function core.judged_points(core.journeys) to saferoute_api, saferoute_live, saferoute_tasks;
