-- Watched walks, which the server monitors in order to raise an alert if something goes wrong. This file has their
-- state, events, share links and geofences.
create table if not exists core.watches (
    journey_id uuid primary key,
    user_id uuid not null,
    state text not null check (state in ('planned', 'active', 'late', 'overdue', 'alarm', 'ended')),
    reason text,
    state_since timestamptz not null,
    starts_at timestamptz not null,
    expected_at timestamptz,
    check_in_every interval,
    silence_after interval,
    grace interval not null,
    battery_floor real,
    deviation_m real,
    route geometry (linestring, 4326),
    route_m geometry,
    destination_m geometry,
    checked_in_at timestamptz,
    heard_at timestamptz,
    last_position geometry (point, 4326),
    pace_mps real,
    eta timestamptz,
    told_eta timestamptz,
    arriving_since timestamptz,
    off_route_since timestamptz,
    off_route_points integer not null default 0,
    strayed_at timestamptz,
    is_straying_known boolean not null default false,
    crossed_at timestamptz,
    battery_pct real,
    is_battery_low boolean not null default false,
    warned_for timestamptz,
    is_alarm_due boolean not null default false,
    alert_id uuid,
    last_seq bigint not null default 0,
    next_look_at timestamptz,
    ended_at timestamptz,
    created_at timestamptz not null default now(),
    located_at timestamptz,
    start_m geometry,
    checkpoints_m geometry,
    tell_arrival boolean not null default false,
    still_after interval,
    still_since timestamptz,
    still_at geometry (point, 4326),
    failed_at timestamptz,
    was_late boolean not null default false,
    excused_until timestamptz,
    answer_by timestamptz,
    heard_elsewhere_at timestamptz,
    last_leg real,
    stop_m geometry,
    stop_since timestamptz,
    nearest_m real,
    door_m geometry,
    building_m geometry,
    is_riding boolean not null default false,
    note text,
    kept_notes text[],
    told text,
    skipped_look_at timestamptz,
    stated_pace_mps real,
    is_deadline_estimated boolean not null default false,
    is_deviation_named boolean not null default false,
    is_still_after_named boolean not null default false,
    shortest_stop interval,
    halfway_since timestamptz,
    halfway_at geometry (point, 4326),
    check ((ended_at is not null) = (state = 'ended')),
    check ((next_look_at is null) = (state = 'ended')),
    check (state = 'overdue' or not is_alarm_due)
)
-- Every check of a walk updates its row. Leave free space in each page for these updates, and store a long route
-- out of line (TOAST), so that a check need not write it.
with (fillfactor = 70, toast_tuple_target = 128);
comment on table core.watches is 'Watched walks. Only core.with_watch_event changes a watch''s state.';
comment on column core.watches.journey_id is 'The walk.';
comment on column core.watches.user_id is 'The walker.';
comment on column core.watches.state is 'One of planned (not started yet), active (all is well), late (something is not as planned, and the walker was warned), overdue (they have not responded), alarm (an alert was raised) or ended.';
comment on column core.watches.reason is 'Why the watch is in this state. If something is wrong, it is the cause: overdue, check_in, silence, poor_positions, stopped, deviation or geofence. It is at_destination while the walker is being asked whether they are home. Otherwise it is the event that resolved the problem or ended the watch.';
comment on column core.watches.state_since is 'When the watch entered this state. The watch does not escalate further until the grace period has passed since this time.';
comment on column core.watches.starts_at is 'When the watch begins.';
comment on column core.watches.expected_at is 'When the walker expects to arrive; null if arrival is not checked.';
comment on column core.watches.check_in_every is 'How often the walker must check in; null if check-ins are not required.';
comment on column core.watches.silence_after is 'How long the phone may go without sending a position before the walker is warned; null if this is not checked.';
comment on column core.watches.grace is 'How long the walker has to respond before the state goes from late to overdue. They have the same time again before it goes from overdue to alarm.';
comment on column core.watches.battery_floor is 'The battery level (per cent) below which the battery counts as low; null if it is not checked.';
comment on column core.watches.deviation_m is 'How many metres the walker may stray from the route; null if this is not checked. It rests while there is no route.';
comment on column core.watches.route is 'The planned route, WGS 84.';
comment on column core.watches.route_m is 'The planned route, projected to the UTM zone of its start, so that its coordinates are in metres.';
comment on column core.watches.destination_m is 'The destination, in the same UTM coordinates as route_m; null if none was given.';
comment on column core.watches.checked_in_at is 'When the walker last checked in.';
comment on column core.watches.heard_at is 'The recording time of the newest position that has been processed. Older positions that arrive later are not processed.';
comment on column core.watches.last_position is 'The newest usable position, whether accurate or not, WGS 84.';
comment on column core.watches.stated_pace_mps is 'The speed that the walker gave, in metres per second, or null. Estimates of her arrival begin with it.';
comment on column core.watches.pace_mps is 'The walker''s speed in metres per second, smoothed over about two minutes; null until it is known.';
comment on column core.watches.eta is 'The estimated time of arrival.';
comment on column core.watches.told_eta is 'The estimated time of arrival that was last sent to the people watching the walk.';
comment on column core.watches.arriving_since is 'When the walker reached the destination; null if they are not there. It also stays null until they have left the start and, on a round trip, passed enough checkpoints (see start_m and checkpoints_m).';
comment on column core.watches.off_route_since is 'The time since which every position has been off the route.';
comment on column core.watches.off_route_points is 'The number of consecutive positions off the route.';
comment on column core.watches.strayed_at is 'When it became certain that the walker had left the route; null if they have not, or have checked in since.';
comment on column core.watches.is_straying_known is 'Whether the walker has checked in while off the route. If so, they are not warned about a deviation again until they have returned to the route, or have moved 500 m further from the destination.';
comment on column core.watches.crossed_at is 'The earliest crossed_at among the walk''s geofences.';
comment on column core.watches.battery_pct is 'The phone''s last reported battery level, in per cent.';
comment on column core.watches.is_battery_low is 'Whether the battery has fallen below battery_floor and has not yet recovered to 5 points above it.';
comment on column core.watches.warned_for is 'The scheduled time of the last check-in reminder that was sent. It prevents the same reminder from being sent twice.';
comment on column core.watches.is_alarm_due is 'Whether an alert must be raised for this walk and has not been yet. tasks.sound_alarm raises it in a separate transaction.';
comment on column core.watches.alert_id is 'The alert that was raised last.';
comment on column core.watches.last_seq is 'The seq of the newest row in core.journey_events.';
comment on column core.watches.next_look_at is 'When the workers'' periodic sweep must next check the watch; null once the watch has ended.';
comment on column core.watches.ended_at is 'When the watch ended.';
comment on column core.watches.created_at is 'When the watch was created.';
comment on column core.watches.located_at is 'When last_position was recorded.';
comment on column core.watches.start_m is 'The start of the walk, in UTM coordinates; null once the walker has left it. Until then, the walker cannot count as having arrived.';
comment on column core.watches.checkpoints_m is 'For a round trip, the points along the route that the walker has not passed yet, in UTM coordinates. It becomes null once most are passed, and only then can the walker count as having arrived. It is always null for other walks.';
comment on column core.watches.tell_arrival is 'Whether contacts get a message when the walker arrives.';
comment on column core.watches.still_after is 'How long the walker may stay in one place before they are warned; null if this is not checked.';
comment on column core.watches.still_since is 'When the walker reached still_at, or up to 15 s later.';
comment on column core.watches.still_at is 'The place that the walker has not left since still_since, WGS 84; null unless still_after is set.';
comment on column core.watches.failed_at is 'When the last check of the watch raised an error; null if it succeeded.';
comment on column core.watches.was_late is 'Whether a concern has ever been due. Ending the walk then needs the cancel code, unless positions show the walker at her destination.';
comment on column core.watches.excused_until is 'When somebody else closed the watch''s alarm. Until the walker checks in, only concerns that began after this time count.';
comment on column core.watches.answer_by is 'The end of the extra time that a walker gets for an answer after an outage, or while positions come from her door.';
comment on column core.watches.heard_elsewhere_at is 'The time of the newest position of the walker''s other walks to this destination. It is read only when this walk seems silent.';
comment on column core.watches.last_leg is 'If the route passes the destination before its end, the fraction of the route at which it last does so. It becomes null once the walker is seen beyond that point.';
comment on column core.watches.stop_m is 'The spot near the destination where the walker has been since stop_since, in UTM coordinates.';
comment on column core.watches.stop_since is 'When the walker reached stop_m.';
comment on column core.watches.nearest_m is 'The walker''s least distance from the destination since she checked in off her route, or since her ride began.';
comment on column core.watches.door_m is 'The door of the destination, in UTM coordinates; null if the map has neither an entrance nor a building there.';
comment on column core.watches.building_m is 'The outline of the destination''s building, in UTM coordinates; null if the map has none.';
comment on column core.watches.is_riding is 'Whether the walker is in a vehicle. A ride is judged by its direction, and route, deviation_m and still_after rest until it ends.';
comment on column core.watches.note is 'The walker''s note, such as a number plate. Contacts see it only in an alert.';
comment on column core.watches.kept_notes is 'The notes that were replaced or removed once she had been late. An alert still shows them, because somebody else may have held the phone.';
comment on column core.watches.told is 'The message that contacts were sent when the watch ended, as core.told_at_end names it; null if there was none.';
comment on column core.watches.skipped_look_at is 'The time of the regular check that the sweep leaves out (see core.may_skip_look); null if it leaves out none.';
comment on column core.watches.is_deadline_estimated is 'Whether the server chose expected_at, and so moves it with the route, the start and her pace.';
comment on column core.watches.is_deviation_named is 'Whether a call has set deviation_m, perhaps to null. A route then does not give it its default.';
comment on column core.watches.is_still_after_named is 'Whether a call has set still_after, perhaps to null. A route then does not give it its default.';
comment on column core.watches.shortest_stop is 'How long positions as coarse as her newest must stay in one place before they show a stop; null if it is accurate.';
comment on column core.watches.halfway_since is 'When the walker reached halfway_at.';
comment on column core.watches.halfway_at is
'Her first position that was more than halfway out of the place at still_at, WGS 84. It becomes the next such place.';
-- The watches of one sweep share their next_look_at. With deduplication, one old row that a scan cannot yet mark as
-- dead would keep the entries of all the others, and each sweep would read their rows until the next vacuum.
create index if not exists watches_due on core.watches (next_look_at) with (deduplicate_items = off)
where next_look_at is not null;
create index if not exists watches_alerted on core.watches (user_id) where alert_id is not null;
create index if not exists watches_alarm_due on core.watches (state_since) where is_alarm_due;
-- To find a walker's running watches among her ended ones, a query must say "ended_at is null".
create index if not exists watches_user_ended on core.watches (user_id, ended_at);

create table if not exists core.journey_events (
    journey_id uuid not null,
    seq bigint not null,
    user_id uuid not null,
    event text not null,
    from_state text,
    state text not null,
    reason text,
    eta timestamptz,
    content jsonb,
    at timestamptz not null,
    primary key (journey_id, seq)
);
comment on table core.journey_events is 'The append-only log of each walk''s events while it was watched or shared.';
comment on column core.journey_events.journey_id is 'The walk.';
comment on column core.journey_events.seq is 'The sequence number: microseconds since 1970, strictly increasing within a walk. It is assigned while the watch is locked, so events are committed in this order.';
comment on column core.journey_events.user_id is 'The walker.';
comment on column core.journey_events.event is 'The kind of event. People watching the walk see state (the state changed) and eta (the estimated arrival changed). Only the walker sees settings, check_in, check_in_due, reply, battery_low, battery_ok and geofence.';
comment on column core.journey_events.from_state is 'The previous state; null for the first state, or if the state did not change.';
comment on column core.journey_events.state is 'The state after the event.';
comment on column core.journey_events.reason is 'The reason for the state, as in core.watches.reason.';
comment on column core.journey_events.eta is 'When the walker was expected or estimated to arrive.';
comment on column core.journey_events.content is 'Further details of the event.';
comment on column core.journey_events.at is 'When the event happened.';
-- Row-level security adds the walker to every query, so the planner may choose this index to read one walk.
create index if not exists journey_events_user_journey on core.journey_events (user_id, journey_id);

create table if not exists core.journey_shares (
    share_id uuid primary key,
    journey_id uuid not null,
    user_id uuid not null,
    digest bytea not null unique check (length(digest) = 32),
    precision text not null check (precision in ('exact', 'street', 'area')),
    created_at timestamptz not null,
    expires_at timestamptz not null,
    revoked_at timestamptz,
    show_route boolean not null default false,
    opened_at timestamptz
);
comment on table core.journey_shares is 'Links with which others can watch a walk without an account. A link shows the path only from the time when it was created.';
comment on column core.journey_shares.share_id is 'UUIDv7.';
comment on column core.journey_shares.journey_id is 'The walk.';
comment on column core.journey_shares.user_id is 'The walker.';
comment on column core.journey_shares.digest is 'SHA-256 of the link''s token, which has 256 random bits.';
comment on column core.journey_shares.precision is 'The precision of the positions shown: exact (as recorded), street (a 100 m grid) or area (a 1 km grid).';
comment on column core.journey_shares.created_at is 'When the link was created.';
comment on column core.journey_shares.expires_at is 'When the link expires.';
comment on column core.journey_shares.revoked_at is 'When the walker revoked the link; null if they have not.';
comment on column core.journey_shares.show_route is 'Whether the link also shows the destination and, if its precision is exact, the planned route.';
comment on column core.journey_shares.opened_at is 'When the link was last opened, to within five minutes; null if it has not been.';
create index if not exists journey_shares_journey on core.journey_shares (journey_id);
create index if not exists journey_shares_user_expiry on core.journey_shares (user_id, expires_at);

create table if not exists core.geofences (
    journey_id uuid not null,
    geofence_id uuid not null,
    user_id uuid not null,
    kind text not null check (kind in ('arrive', 'leave', 'enter', 'risk')),
    name text check (length(name) between 1 and 60),
    area geometry (polygon, 4326),
    min_risk real check (min_risk > 0 and min_risk <= 1),
    is_inside boolean,
    crossed_at timestamptz,
    added_at timestamptz not null default now(),
    primary key (journey_id, geofence_id),
    check ((area is null) = (kind = 'risk')),
    check ((min_risk is not null) = (kind = 'risk'))
);
comment on table core.geofences is 'The geofences of watched walks. Depending on the geofence''s kind, crossing its boundary either just notifies the walker, or counts as a problem that can lead to an alert.';
comment on column core.geofences.journey_id is 'The walk.';
comment on column core.geofences.geofence_id is 'The area''s id, generated by the app. It is unique within the walk.';
comment on column core.geofences.user_id is 'The walker.';
comment on column core.geofences.kind is 'One of arrive (entering the area just notifies the walker), leave (leaving it is a problem), enter (entering it is a problem) or risk (entering a street whose risk at that hour is at least min_risk is a problem).';
comment on column core.geofences.name is 'The walker''s name for the area.';
comment on column core.geofences.area is 'The area, WGS 84; null for the kind risk.';
comment on column core.geofences.min_risk is 'The risk threshold, 0 to 1; only for the kind risk.';
comment on column core.geofences.is_inside is 'Whether the last position was inside the area; null before the first position.';
comment on column core.geofences.crossed_at is 'When the walker crossed the boundary in the direction that counts as a problem; null if they have not, or have checked in since.';
comment on column core.geofences.added_at is 'When it was added.';
create index if not exists geofences_user_journey on core.geofences (user_id, journey_id);

grant select, insert, update on core.watches to saferoute_api, saferoute_tasks;
grant select, insert on core.journey_events to saferoute_api, saferoute_tasks;
grant select, insert, update on core.journey_shares to saferoute_api;
grant select (share_id), update (opened_at) on core.journey_shares to saferoute_tasks;
grant select, insert, update, delete on core.geofences to saferoute_api;
grant select, update on core.geofences to saferoute_tasks;
grant select on core.journeys, core.journey_points to saferoute_tasks;
grant select on core.watches, core.journey_events, core.journey_shares, core.journeys, core.journey_points to saferoute_live;
grant select (user_id, contact_user_id, state) on core.contacts to saferoute_live;
grant select (
    alert_id, user_id, journey_id, state, cause, raised_at, is_silent, is_drill, shown_ended_at
) on core.alerts to saferoute_live, saferoute_ingest;
grant select on core.cities, core.countries, core.road_edges, core.road_links to saferoute_live;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets) values
('core.watches', 'user_id', 70, null, 'What you had your walks watched for, and how that stood.', '{route_m,destination_m,start_m,checkpoints_m,stop_m}'),
('core.journey_events', 'user_id', 71, null, 'What happened on your watched walks.', '{}'),
('core.journey_shares', 'user_id', 72, null, 'Links by which others could watch your walks.', '{digest}'),
('core.geofences', 'user_id', 73, null, 'Areas of your watched walks.', '{}')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets;
