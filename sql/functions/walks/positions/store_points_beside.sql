create or replace function core.store_points_beside(
    p_user_id uuid, p_journey_id uuid, p_points json, p_since timestamptz, p_until timestamptz, p_near box
) returns bigint
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set constraint_exclusion = 'off'
as $$
declare
    v_first timestamptz;
    v_last timestamptz;
    v_cells text[];
    v_stored bigint;
begin
    select min(s.recorded_at) as first_at, max(s.recorded_at) as last_at, array_agg(distinct s.cell) as cells
    into v_first, v_last, v_cells
    from core.storable_points(p_user_id, p_journey_id, p_points, p_since, p_until, p_near) as s;

    insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct)
    select
        s.journey_id, s.recorded_at + (1 + (hashtext(st_astext(s.geom)) & 8191)) * interval '1 microsecond' as moved_to,
        s.cell, s.user_id, s.geom, s.speed_mps, s.accuracy_m, s.battery_pct
    from core.storable_points(p_user_id, p_journey_id, p_points, p_since, p_until, p_near) as s
    cross join lateral (
        select p.geom from core.journey_points as p
        where p.journey_id = p_journey_id and p.recorded_at = s.recorded_at and p.cell = s.cell
            -- Without these constants, the planner would open and lock every leaf.
            and p.recorded_at between v_first and v_last and p.cell = any(v_cells)
        -- OFFSET 0 forces one index lookup per point.
        offset 0 -- noqa: AM09
    ) as stored
    where (st_x(stored.geom), st_y(stored.geom)) <> (st_x(s.geom), st_y(s.geom))
    on conflict do nothing;
    get diagnostics v_stored = row_count;
    return v_stored;
end
$$;

comment on function core.store_points_beside(uuid, uuid, json, timestamptz, timestamptz, box) is
'Stores those of core.storable_points whose time is taken by another position, some microseconds later, and returns '
'their number. Many phones report only whole seconds. The offset is a hash of the position, so that a repeated upload '
'gets the same time and is recognised as a duplicate.';
grant execute on function core.store_points_beside(uuid, uuid, json, timestamptz, timestamptz, box) to saferoute_api;
