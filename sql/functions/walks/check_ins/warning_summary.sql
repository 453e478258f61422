create or replace function core.warning_summary(p_link core.check_in_links) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'state', case
        when a.alert_id is not null then 'alarm'
        when coalesce(w.state, 'ended') = 'ended' then 'ended'
        when w.state in ('late', 'overdue') then 'warned'
        else 'watching'
    end,
    'reason', coalesce(a.cause, w.reason),
    'due_at', case
        when w.state in ('late', 'overdue') then core.warning_due_at(w, w.state)
        when w.state = 'active' then (core.next_concern(w)).due_at
    end,
    'time_zone', c.time_zone,
    'emergency_number', c.emergency_number,
    'has_contacts', exists (select from core.alert_contacts(p_link.user_id)),
    'needs_code', s.has_code and (a.alert_id is not null or w.state <> 'ended' and w.reason is distinct from 'at_destination') is true,
    -- The link also goes to a mailbox that somebody else may read, so it ends an SOS only together with the code.
    'can_end', (a.alert_id is null or a.cause <> 'sos' or s.has_code)
        -- A late or repeated answer must not end an alarm that has begun since this watch ended.
        and not exists (
            select from core.shown_alerts as l inner join core.alert_events as e using (alert_id)
            where l.user_id = p_link.user_id and not l.is_drill and e.event in ('raised', 'joined') and e.at > w.ended_at
        ),
    'is_far', core.is_far_now(w, j),
    'as_of', clock_timestamp()
)
from (select (core.my_alert_settings(p_link.user_id) ->> 'has_code')::boolean) as s (has_code)
left join core.watches as w on w.journey_id = p_link.journey_id
left join core.journeys as j on j.journey_id = p_link.journey_id
left join lateral core.local_facts(coalesce(w.last_position, j.origin), j.time_zone) as c on true
left join lateral (
    -- A silent alert is left out, because somebody else may be holding the phone.
    select o.alert_id, o.cause from core.shown_open_alerts as o
    where o.user_id = p_link.user_id and not o.is_silent and not o.is_drill
    order by o.cause = 'sos' desc
    limit 1
) as a on true
$$;

comment on function core.warning_summary(core.check_in_links) is
'Returns what the page of a warning shows. It does not say who or where the walker is.';
grant execute on function core.warning_summary(core.check_in_links) to saferoute_api;
