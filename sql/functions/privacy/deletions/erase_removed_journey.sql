create or replace function ops.erase_removed_journey(p_journey_id uuid) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- A generic plan for deleting the positions would open every leaf, while the walker is locked.
set plan_cache_mode = 'force_custom_plan'
as $$
declare
    v_journey core.journeys;
begin
    update core.journeys as j set erasing_since = coalesce(j.erasing_since, clock_timestamp())
    from core.removed_journeys as r
    where j.journey_id = p_journey_id and r.journey_id = j.journey_id and r.user_id = j.user_id
    returning j.* into v_journey;
    if not found then
        return;
    end if;
    delete from core.geofences as g where g.journey_id = p_journey_id;
    delete from core.journey_shares as s where s.journey_id = p_journey_id;
    delete from core.check_in_links as l where l.user_id = v_journey.user_id and l.journey_id = p_journey_id;
    delete from core.journey_events as e where e.journey_id = p_journey_id;
    delete from core.watches as w where w.journey_id = p_journey_id;
    delete from core.point_quarantine as q where q.journey_id = p_journey_id;
    delete from core.phone_clocks as c where c.source_id = p_journey_id;
    if to_regclass('core.manual_rows') is not null then
        delete from core.manual_rows as m where m.user_id = v_journey.user_id and m.row_key ->> 'journey_id' = p_journey_id::text;
    end if;
    -- Delete the walk's reports, and the user's data exports that may contain the walk.
    -- Keep data exports that were requested after the walk was removed, because they do not contain it. This function
    -- runs again when an alert that was cancelled under duress ends, and an export that vanished at that moment would
    -- reveal the alert.
    delete from core.reports as r
    where r.user_id = v_journey.user_id and r.asked_at <= v_journey.erasing_since
        and (r.kind = 'export' or lower(r.parameters ->> 'journey_id') = p_journey_id::text);

    if not core.alerts_need_journey(p_journey_id) then
        delete from core.live_positions as l where l.journey_id = p_journey_id;
        delete from core.journey_points as p
        where p.journey_id = p_journey_id and p.cell = any(v_journey.cells)
            and p.recorded_at >= v_journey.points_from and p.recorded_at < v_journey.points_until;
        delete from core.journeys as j where j.journey_id = p_journey_id;
    end if;
end
$$;

comment on function ops.erase_removed_journey(uuid) is
'Erases the rows of a walk that its walker has deleted (core.removed_journeys). While an open alert needs the walk, the walk and its positions are kept but hidden from the walker. Does nothing for a walk that is not listed in core.removed_journeys.';
grant execute on function ops.erase_removed_journey(uuid) to saferoute_api;
