create or replace function core.store_quarantined_points(p_quarantine_ids bigint[]) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_batch record;
    v_done bigint;
begin
    -- Process journeys and points in key order, or two replays could deadlock.
    for v_batch in
        select q.user_id, q.journey_id, json_agg(coalesce(q.fixed, q.point) order by q.recorded_at, q.quarantine_id) as points
        from core.point_quarantine as q
        where q.quarantine_id = any(p_quarantine_ids)
        group by q.user_id, q.journey_id
        order by q.journey_id
    loop
        perform core.hold_journey(v_batch.user_id, v_batch.journey_id);
        perform core.ingest(
            v_batch.user_id, v_batch.journey_id, v_batch.points, '-infinity', 'infinity', box(point(-180, -90), point(180, 90))
        );
    end loop;
    delete from core.point_quarantine as q where q.quarantine_id = any(p_quarantine_ids);
    get diagnostics v_done = row_count;
    return v_done;
end
$$;

comment on function core.store_quarantined_points(bigint[]) is
'Moves quarantined points into their journeys, and returns how many left the quarantine, including any that were already stored. The caller must have locked them and checked them with core.recheck_point.';
