create or replace function core.may_be_passing_door(p_watch core.watches, p_now timestamptz) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- While good positions come, only they can tell whether she has stopped.
    return exists (
        select from unnest(core.recent_points((select j from core.journeys as j where j.journey_id = p_watch.journey_id), 'infinity', true)) as p
        where p.recorded_at > p_now - interval '2 minutes' and core.position_quality(p.accuracy_m) = 'good'
    )
    -- The watch is still waiting for her next positions (see core.apply_points_to_watch).
    or (p_watch.answer_by > p_now) is true
    -- The question has only just replaced another warning, which she may be answering.
    or exists (
        select from core.journey_events as e
        where e.journey_id = p_watch.journey_id and e.from_state in ('late', 'overdue') and e.reason = 'at_destination'
            and e.at > p_now - interval '2 minutes'
    );
end
$$;

comment on function core.may_be_passing_door(core.watches, timestamptz) is
'Returns true if a walker who was asked "Are you home?" may only be passing her door, so that her check-in must not count as an arrival.';
grant execute on function core.may_be_passing_door(core.watches, timestamptz) to saferoute_api, saferoute_tasks;
