-- The life cycle of a watch. core.with_watch_event reads these rules, and nothing else changes a watch's state.
create table if not exists core.watch_transitions (
    state text not null,
    event text not null,
    actor text not null,
    next_state text not null,
    reason text,
    warning text,
    notice text,
    primary key (state, event)
);
comment on table core.watch_transitions is 'What each event does to a watch. An event that has no row for the watch''s state changes nothing.';
comment on column core.watch_transitions.state is 'The state before the event, as core.watch_stage returns it.';
comment on column core.watch_transitions.event is 'What happened.';
comment on column core.watch_transitions.actor is 'Where the event comes from: walker (her calls and positions), time or alert.';
comment on column core.watch_transitions.next_state is 'The state after the event.';
comment on column core.watch_transitions.reason is 'The new core.watches.reason; null if it comes with the event, as the name of a concern does.';
comment on column core.watch_transitions.warning is 'The warning that the walker is sent (see core.warn_walker), if any.';
comment on column core.watch_transitions.notice is 'The template of the message that contacts are sent (see core.notify_contacts_of_walk_end), if any.';

delete from core.watch_transitions;
insert into core.watch_transitions (state, event, actor, next_state, reason, warning, notice)
select
    s.state,
    t.event,
    t.actor,
    t.next_state,
    t.reason,
    t.warning,
    t.notice
from (
    values
    ('planned', 'started', 'time', 'active', null, null, null),
    ('active', 'check_in_due', 'time', 'active', null, 'check_in_due', null),
    ('active at_door', 'concern', 'time', 'late', null, 'late', null),
    ('late', 'grace_over', 'time', 'overdue', null, 'overdue', null),
    ('overdue', 'grace_over', 'time', 'alarm_due', null, null, null),
    -- A walker with a silent alert is not warned. The time of both warnings passes without them.
    ('active late at_door overdue', 'silent_grace_over', 'time', 'alarm_due', null, null, null),
    ('alarm_due', 'alert_raised', 'alert', 'alarm', null, null, null),
    ('late at_door overdue alarm_due', 'cleared', 'walker', 'active', null, null, null),
    ('active late overdue alarm_due', 'quiet_at_destination', 'time', 'at_door', 'at_destination', 'late', null),
    ('at_door', 'grace_over', 'time', 'ended', 'last_seen_at_destination', null, 'last_seen_at_destination'),
    ('active late at_door overdue alarm_due alarm', 'seen_on_other_walk', 'time', 'ended', 'last_seen_at_destination', null, 'last_seen_at_destination'),
    ('alarm', 'alert_ended', 'alert', 'active', 'alert_ended', null, null),
    -- If somebody else has closed the alert, the watch goes on only for a deadline that is still ahead.
    ('alarm', 'alert_closed_early', 'alert', 'active', 'alert_ended', null, null),
    ('alarm', 'alert_closed', 'alert', 'ended', 'alert_closed', null, null),
    ('active alarm', 'given_up', 'time', 'ended', 'given_up', null, null),
    ('planned active late at_door overdue alarm_due alarm', 'arrived', 'walker', 'ended', 'arrived', null, 'arrived'),
    ('planned active late at_door overdue alarm_due alarm', 'ended', 'walker', 'ended', 'journey_ended', null, null),
    ('planned active late at_door overdue alarm_due alarm', 'ended_elsewhere', 'walker', 'ended', 'journey_ended', null, 'walk_ended'),
    ('active late at_door overdue alarm_due alarm', 'ended_without_code', 'walker', 'ended', 'journey_ended', null, 'ended_without_code')
) as t (states, event, actor, next_state, reason, warning, notice)
cross join string_to_table(t.states, ' ') as s (state);

grant select on core.watch_transitions to saferoute_api, saferoute_tasks;
