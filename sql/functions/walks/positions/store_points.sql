create or replace function core.store_points(
    p_user_id uuid, p_journey_id uuid, p_points json, p_since timestamptz, p_until timestamptz, p_near box,
    out accepted bigint, out newest core.journey_points[], out least_battery_pct real
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_stored record;
    v_beside bigint := 0;
begin
    -- Insert in key order, or two uploads of the same points could deadlock. Try without ON CONFLICT first, because
    -- that clause looks up every key twice, which accounts for a third of the time for a batch without duplicates.
    begin
        with stored as (
            insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct)
            select s.* from core.storable_points(p_user_id, p_journey_id, p_points, p_since, p_until, p_near) as s
            order by s.recorded_at, s.cell collate "C"
            returning recorded_at, cell, geom, speed_mps, accuracy_m, battery_pct
        )

        select
            count(*) as points, min(s.recorded_at) as since, max(s.recorded_at) as until, array_agg(distinct s.cell) as cells,
            array(
                select core.journey_point(p_journey_id, n.recorded_at, n.cell, p_user_id, n.geom, n.speed_mps, n.accuracy_m, null)
                from (select l.* from stored as l order by l.recorded_at desc limit 10) as n
                order by n.recorded_at
            ) as newest,
            min(s.battery_pct) as least_battery_pct
        into v_stored from stored as s;
    exception when unique_violation then
        with stored as (
            insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct)
            select s.* from core.storable_points(p_user_id, p_journey_id, p_points, p_since, p_until, p_near) as s
            order by s.recorded_at, s.cell collate "C"
            on conflict do nothing
            returning recorded_at, cell, geom, speed_mps, accuracy_m, battery_pct
        )

        select
            count(*) as points, min(s.recorded_at) as since, max(s.recorded_at) as until, array_agg(distinct s.cell) as cells,
            array(
                select core.journey_point(p_journey_id, n.recorded_at, n.cell, p_user_id, n.geom, n.speed_mps, n.accuracy_m, null)
                from (select l.* from stored as l order by l.recorded_at desc limit 10) as n
                order by n.recorded_at
            ) as newest,
            min(s.battery_pct) as least_battery_pct
        into v_stored from stored as s;
        v_beside := core.store_points_beside(p_user_id, p_journey_id, p_points, p_since, p_until, p_near);
    end;

    if v_stored.points > 0 then
        perform core.widen_journey(p_journey_id, v_stored.since, v_stored.until, v_stored.cells);
    end if;
    accepted := v_stored.points + v_beside;
    newest := v_stored.newest;
    least_battery_pct := v_stored.least_battery_pct;
end
$$;

comment on function core.store_points(uuid, uuid, json, timestamptz, timestamptz, box) is
'Stores the points of one journey that were recorded in [p_since, p_until) and lie within the box p_near. Calls core.widen_journey to record their days and geohash cells. Returns the number of new points, their lowest battery level, and the last ten of them in time order, without their battery charge. Different positions with the same time are all kept. Idempotent.';
grant execute on function core.store_points(uuid, uuid, json, timestamptz, timestamptz, box) to saferoute_api;
