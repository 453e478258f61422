create or replace function core.expire_walks(p_walks core.journeys[], p_cutoff timestamptz) returns integer
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_ids uuid[];
begin
    -- Hide the walks first, as a deletion does. One that a hidden alert needs stays hidden until that alert has ended,
    -- so the walker sees no difference. A walk that has just received a position is left alone.
    with hidden as (
        update core.journeys as j set erasing_since = coalesce(j.erasing_since, clock_timestamp())
        from unnest(p_walks) as w
        where j.journey_id = w.journey_id and greatest(j.started_at, j.points_until) <= p_cutoff
        returning j.journey_id
    )

    select coalesce(array_agg(h.journey_id), '{}') into v_ids from hidden as h;
    delete from core.geofences as g where g.journey_id = any(v_ids);
    delete from core.journey_shares as s where s.journey_id = any(v_ids);
    delete from core.journey_events as e where e.journey_id = any(v_ids);
    delete from core.watches as w where w.journey_id = any(v_ids);
    delete from core.journeys as j where j.journey_id = any(v_ids) and not core.alerts_need_journey(j.journey_id);
    return cardinality(v_ids);
end
$$;

comment on function core.expire_walks(core.journeys[], timestamptz) is
'Deletes expired walks with their watches, events, links and areas, for ops.expire. Returns the number of walks.';
