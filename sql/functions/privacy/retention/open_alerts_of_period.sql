create or replace function core.open_alerts_of_period(p_period regclass) returns table (alert_id uuid, journey_id uuid)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select a.alert_id, a.journey_id
from core.alerts as a
inner join core.journeys as j on j.journey_id = a.journey_id
inner join core.known_periods as k on k.period = p_period and k.parent = 'core.journey_points'::regclass
where core.is_unsettled(a.ended_at, a.provisional_until)
    and j.points_from < k.upper_bound and j.points_until > k.lower_bound
$$;

comment on function core.open_alerts_of_period(regclass) is
'Returns the unsettled alerts whose walks may have positions in this period.';
