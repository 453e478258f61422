create or replace function core.walk_ended_at(p_journey core.journeys) returns timestamptz
language plpgsql stable parallel safe security invoker
as $$
begin
    return least(
        p_journey.ended_at,
        (
            select w.ended_at from core.watches as w
            where w.journey_id = p_journey.journey_id and w.reason <> 'alert_closed'
        )
    );
end
$$;

comment on function core.walk_ended_at(core.journeys) is
'Returns when the walker ended the walk or its watch detected their arrival, or null while the walk is under way.';
grant execute on function core.walk_ended_at(core.journeys) to saferoute_api, saferoute_live;
