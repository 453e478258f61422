-- The position that was last sent to the people watching each walk. New positions are compared with this copy, because
-- looking up the previous position in the partitions of core.journey_points would take longer than storing the new
-- positions.
create table if not exists core.live_positions (
    journey_id uuid primary key,
    user_id uuid not null,
    recorded_at timestamptz not null,
    geom geometry (point, 4326) not null,
    speed_mps real,
    accuracy_m real,
    urgent_since timestamptz
)
-- Every upload rewrites a row. Free space in the page allows HOT updates, which touch no index.
with (fillfactor = 50);
comment on table core.live_positions is 'For each walk, the newest position that was sent to the people watching it. The row is deleted a day later.';
comment on column core.live_positions.journey_id is 'The walk.';
comment on column core.live_positions.user_id is 'The walker.';
comment on column core.live_positions.recorded_at is 'When the position was recorded.';
comment on column core.live_positions.geom is 'The position, WGS 84.';
comment on column core.live_positions.speed_mps is 'Speed in metres per second, as reported by the phone.';
comment on column core.live_positions.accuracy_m is 'Accuracy in metres, as reported by the phone.';
comment on column core.live_positions.urgent_since is 'When the walk first sent a position for which core.is_urgent_point holds. From then on, the sweep skips no check of its watch.';
create index if not exists live_positions_urgent on core.live_positions (urgent_since) where urgent_since is not null;
create index if not exists live_positions_user on core.live_positions (user_id);

grant select, insert, update, delete on core.live_positions to saferoute_api;
grant select, insert, update on core.live_positions to saferoute_ingest;
grant select on core.live_positions to saferoute_tasks;
alter table core.live_positions enable row level security;
drop policy if exists own_rows on core.live_positions;
create policy own_rows on core.live_positions to saferoute_api using (user_id = (select core.current_user_id()));
drop policy if exists every_row on core.live_positions;
create policy every_row on core.live_positions to saferoute_ingest, saferoute_tasks using (true);

insert into core.user_data (relation, user_column, erase_order, erase_with, description) values
('core.live_positions', 'user_id', 21, null, 'The newest position of your walks of the last day, as watchers were shown it.')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description;
