-- An open alert follows its walker, whether or not a walk is under way.
create table if not exists core.alert_positions (
    alert_id uuid not null,
    recorded_at timestamptz not null,
    user_id uuid not null,
    geom geometry (point, 4326) not null,
    accuracy_m real,
    battery_pct real,
    received_at timestamptz not null default now(),
    primary key (alert_id, recorded_at)
);
comment on table core.alert_positions is 'The positions that a walker''s apps and trackers sent while an alert was open or could be reopened. They are deleted within minutes of its final end.';
comment on column core.alert_positions.alert_id is 'The alert.';
comment on column core.alert_positions.recorded_at is 'When the position was recorded, by the phone''s clock, but no later than received_at.';
comment on column core.alert_positions.user_id is 'The walker.';
comment on column core.alert_positions.geom is 'The position, WGS 84.';
comment on column core.alert_positions.accuracy_m is 'Accuracy in metres, as reported by the phone.';
comment on column core.alert_positions.battery_pct is 'The phone''s battery level, in per cent.';
comment on column core.alert_positions.received_at is 'When the server received the position, or -infinity if it was copied from another alert (core.share_newest_position).';
create index if not exists alert_positions_user on core.alert_positions (user_id);
grant select, insert on core.alert_positions to saferoute_api;
grant select (alert_id, recorded_at, geom, accuracy_m, received_at), insert on core.alert_positions to saferoute_ingest;
grant select, insert on core.alert_positions to saferoute_tasks;
grant select (ended_at, provisional_until, position_at, pressed_at) on core.alerts to saferoute_ingest;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, shown_as) values
('core.alert_positions', 'user_id', 57, null, 'Positions that your phone has sent during an alert that is still open.', 'shown_alert_positions')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    shown_as = excluded.shown_as;

insert into core.endpoints (endpoint, class, is_repeatable) values ('record_alert_points', 'ingest', true)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;
