-- The formulas that derive a forecast's quantities from its inputs. Each upgrade overwrites the formulas, whereas an
-- operator's changes to the inputs are kept.
insert into core.plan_quantities (quantity, place, component, unit, formula, meaning) values
('walks_day', 100, 'people', '1/day', 'users * daily_share * walks_a_day', 'Walks on the scenario''s day.'),
('walks_second', 110, 'people', '1/s', 'walks_day * peak_share / 3600', 'Walks that begin in the busiest hour.'),
('walking', 120, 'people', 'people', 'walks_second * walk_minutes * 60', 'People who are walking at the same time (Little''s law).'),
('watched', 130, 'people', 'people', 'walking * watched_share', 'Watched walks that are in progress at the same time.'),
('alerts_hour', 140, 'people', '1/h', 'walks_second * 3600 * alerts_a_million_walks / 1000000', 'Alerts in the busiest hour.'),

('positions', 200, 'traffic', '1/s', 'watched * positions_a_minute / 60', 'Positions that phones send.'),
('ingest_calls', 210, 'traffic', '1/s', 'positions / positions_a_post', 'Uploads of positions (class ingest).'),
('search_calls', 220, 'traffic', '1/s', 'walks_second * searches_a_walk', 'Route searches (class routes).'),
('read_calls', 230, 'traffic', '1/s', 'walks_second * (reads_a_walk + analyses_a_walk)', 'Other reads.'),
('write_calls', 240, 'traffic', '1/s', 'walks_second * writes_a_walk', 'Other writes.'),
('sign_ins', 250, 'traffic', '1/s', 'users * sign_ins_a_month / 30.4 * peak_share / 3600', 'Password sign-ins.'),
('calls', 260, 'traffic', '1/s', 'ingest_calls + search_calls + read_calls + write_calls + sign_ins', 'All calls.'),
('connections', 270, 'traffic', 'connections', 'watched * watchers_a_walk', 'WebSockets of watchers. Walkers use plain HTTP.'),
('watches', 280, 'traffic', '1/s', 'walks_second * watched_share * watchers_a_walk', 'Watchers who connect and receive a snapshot of a walk.'),
('deliveries', 290, 'traffic', '1/s', 'ingest_calls * watchers_a_walk', 'Positions sent to watchers: the newest one of each upload.'),
('egress_mbit', 300, 'traffic', 'Mbit/s', '(search_calls * bytes_out_a_search + (calls - search_calls) * bytes_out_a_call + deliveries * 250) * 8 / 1000000', 'Traffic to phones.'),

('gateway_work', 309, 'gateway', 'cores', '(calls * gateway_us_a_call + search_calls * gateway_us_a_search + deliveries * gateway_us_a_message) / 1000000', 'CPU of nginx, without wake-ups.'),
('gateway_cores', 310, 'gateway', 'cores', '(gateway_work + calls * gateway_us_a_wake / 1000000) / (1 + calls * gateway_us_a_wake / 1000000 / greatest(2, gateway_work / utilisation))', 'CPU of nginx, with wake-ups. They become rarer as the load grows.'),
('nginx_workers', 315, 'gateway', 'processes', 'greatest(2, ceil(greatest(gateway_cores / utilisation, 2 * connections / nginx_connections)))', 'Worker processes of nginx. A cluster''s gateway has one for each core, and one server has one for each API process.'),
('api_work', 319, 'API', 'cores', '(calls * api_us_a_call + ingest_commits * api_us_a_commit + positions * api_us_a_position + search_calls * api_us_a_search + sign_ins * api_ms_a_sign_in * 1000) / 1000000', 'CPU of the API, without wake-ups.'),
('api_cores', 320, 'API', 'cores', 'api_idle_cores + (api_work + calls * api_us_a_wake / 1000000) / (1 + calls * api_us_a_wake / 1000000 / greatest(2, api_work / utilisation))', 'CPU of the API, with wake-ups.'),
('api_processes', 330, 'API', 'processes', 'greatest(2, ceil(api_cores / utilisation))', 'API processes. Each uses at most one core, and a rolling restart needs two.'),
('live_cores', 340, 'live gateway', 'cores', 'live_idle_cores + (ingest_calls * least(1, watchers_a_walk) * live_us_a_post + deliveries * live_us_a_message + connections * live_us_a_connection + watches * live_us_a_watch) / 1000000', 'CPU of the live gateways.'),
('live_processes', 350, 'live gateway', 'processes', 'greatest(2, ceil(greatest(live_cores / utilisation, connections / live_connections)))', 'Live gateways. Each uses at most one core and holds at most SAFEROUTE_LIVE_CONNECTIONS WebSockets.'),
('live_memory_gb', 360, 'live gateway', 'GB', 'connections * live_kb_a_watcher / 1000000 + live_processes * 0.1', 'Memory of the live gateways.'),
('routing_cores', 365, 'route engine', 'cores', 'routing_idle_cores + search_calls * routing_us_a_search / 1000000', 'CPU of the route engines. Each API host has one.'),
('messages_hour', 370, 'workers', '1/h', 'alerts_hour * contacts_an_alert * (texts_a_contact + calls_a_contact + 2 * unanswered_share * repeats_an_alert) + walks_second * 3600 * watched_share * (warnings_a_walk * (1 + calls_a_warning) + arrivals_a_walk * contacts_an_alert)', 'SMS and phone calls for alerts, repeats, warnings and arrivals.'),
('worker_cores', 380, 'workers', 'cores', 'worker_idle_cores + (messages_hour * worker_ms_a_message / 1000 + walks_second * 3600 * reports_a_walk * worker_s_a_report) / 3600', 'CPU of the workers for messages and reports.'),
('alarm_workers', 385, 'workers', 'processes', 'greatest(1, ceil(messages_hour / 3600 * greatest(worker_ms_a_message / 1000 / utilisation, 1.0 / 35)))', 'Alarm workers, without a spare one. Each sends 35 messages a second if the provider is slow.'),
('worker_processes', 390, 'workers', 'processes', 'greatest(alarm_workers, ceil(worker_cores / utilisation)) + 4', 'Workers: at least two for alarms, and one each for reports, the scheduler and other tasks.'),

('crowd_first_s', 395, 'sender', 's', 'crowd_walkers * parts_an_alarm / sender_parts_a_second', 'The time until each walker of a crowd has one contact told by SMS, if the sender''s rate is in ops.senders.'),
('crowd_all_s', 396, 'sender', 's', 'crowd_first_s * contacts_an_alert', 'The time until all their contacts are told.'),

('posts_a_linger', 399, 'database', 'uploads', 'ingest_calls / greatest(2, ingest_calls / 500) * 0.05', 'Uploads that reach one API process during the 50 ms for which it collects a batch.'),
('ingest_commits', 400, 'database', '1/s', 'ingest_calls / (1 + posts_a_linger * commit_ms / 50 + least(47, posts_a_linger * least(3.5, posts_a_linger / 2)))', 'Transactions that store positions. Uploads that arrive during one share the next. Under load, the API also delays a transaction for up to 200 ms, to collect up to 48 uploads.'),
('primary_cores', 410, 'database', 'cores', 'primary_idle_cores + (ingest_commits * primary_us_a_commit + ingest_calls * primary_us_a_post + positions * primary_us_a_position + watched * primary_us_a_walk + write_calls * primary_us_a_write + messages_hour / 3600 * primary_us_a_message) / 1000000', 'CPU of the primary.'),
('read_cores', 420, 'database', 'cores', 'standby_idle_cores + (search_calls * standby_us_a_search + read_calls * standby_us_a_read + watches * standby_us_a_watch + connections / greatest(1, watchers_a_walk) * standby_us_a_connection) / 1000000', 'CPU for reads, on all standbys together, or on the primary if there is no standby.'),
('wal_mb_second', 430, 'database', 'MB/s', '(wal_idle_bytes + ingest_calls * wal_bytes_a_post + positions * wal_bytes_a_position + watched * wal_bytes_a_walk + write_calls * wal_bytes_a_write + messages_hour / 3600 * wal_bytes_a_message) / 1000000', 'WAL that the primary writes and sends to each standby, without full-page images.'),
('all_wal_mb_second', 434, 'database', 'MB/s', 'wal_mb_second + walks_second * wal_image_bytes_a_walk / 1000000', 'The same WAL with its full-page images, which the first change of a page after a checkpoint writes.'),
('replay_light_work', 438, 'database', 'cores', 'wal_mb_second * replay_ms_a_mb / 1000', 'A standby''s CPU for receiving and replaying WAL under light load, without wake-ups.'),
('replay_work', 439, 'database', 'cores', 'wal_mb_second / replay_mb_second', 'The share of time for which a standby''s single replay process is busy.'),
('replay_cores', 440, 'database', 'cores', 'replay_idle_cores + (replay_light_work + (ingest_commits + write_calls) * replay_us_a_wake / 1000000) / (1 + (ingest_commits + write_calls) * replay_us_a_wake / 1000000)', 'CPU of each standby for receiving and replaying WAL, with wake-ups.'),
('replicas', 450, 'database', 'servers', 'greatest(2, ceil(read_cores / utilisation / 16) + 1)', 'Standbys of up to 16 cores that serve reads, including a spare one.'),
('positions_month', 460, 'database', '1/month', 'walks_month * watched_share_usually * walk_minutes_usually * positions_a_minute_usually', 'Positions in a month.'),
('personal_data_gb', 465, 'database', 'GB', '((positions_month * bytes_a_position + walks_month * (bytes_a_walk + watched_share_usually * bytes_a_watch)) * (retention_days + 1) / 30.4 + users * bytes_a_user) / 1000000000', 'Positions, walks and accounts after a year, just before the oldest day is retired.'),
('storage_gb', 470, 'database', 'GB', 'personal_data_gb + 20', 'Disk of each database server: the personal data, and 20 GB for maps, crimes and the rest.'),
('partitions', 480, 'database', 'tables', 'crime_leaves + greatest(position_leaves, (retention_days + 8) * ceil(greatest(1, positions_month / 30.4 / 50000000) * 2))', 'Leaf partitions of crimes and positions. They are those of this database, or more if a leaf of positions would exceed 50 million rows.'),
('archive_gb', 490, 'database', 'GB', 'positions_month * archive_days / 30.4 * 40 / 1000000000', 'Compressed archives of positions.'),
('backup_gb', 500, 'database', 'GB', 'storage_gb * 0.4 * ceil((backup_days + 9) / 7) + (backup_days + 9) / 30.4 * (walks_month * wal_image_bytes_a_walk + positions_month * (wal_bytes_a_position + wal_bytes_a_post / positions_a_post + wal_bytes_a_walk * 60 / greatest(1, positions_a_minute_usually))) * 0.3 / 1000000000', 'Compressed weekly backups, and the WAL since the oldest one.'),

('redis_operations', 510, 'Redis', '1/s', 'calls + ingest_calls', 'A rate-limit check for every call, and the newest position of every upload.'),
('redis_work', 519, 'Redis', 'cores', 'redis_operations * redis_us_an_operation / 1000000', 'CPU of all Redis nodes, without wake-ups.'),
('redis_cores', 520, 'Redis', 'cores', 'redis_idle_cores + (redis_work + redis_operations * redis_us_a_wake / 1000000) / (1 + redis_operations * redis_us_a_wake / 1000000 / greatest(3, redis_work / utilisation))', 'CPU of all Redis nodes, with wake-ups.'),
('redis_memory_gb', 530, 'Redis', 'GB', '(users * daily_share * redis_bytes_a_session + watched * redis_bytes_a_walk) / 1000000000 + 0.05', 'Memory for sessions, rate limits and newest positions.'),

('all_parts_cores', 534, 'all', 'cores', 'gateway_cores + api_cores + live_cores + routing_cores + worker_cores + redis_cores + primary_cores + read_cores', 'CPU of all parts together, at the unit costs that were measured under light load.'),
(
    'one_server_cores', 535, 'all', 'cores',
    'least(all_parts_cores, 0.35) + greatest(0, all_parts_cores - 0.35) * busy_cost_share / cpu_speed',
    'CPU of everything, if it all runs on one server. CPU above 0.35 cores, the load at which unit costs are measured, '
    'is multiplied by busy_cost_share and divided by cpu_speed.'
),

('post_p99_ms', 540, 'waiting', 'ms', 'post_ms_alone / (1 - utilisation * utilisation)', 'p99 latency of an upload, modelled as a queue for two cores. It holds up to a utilisation of 0.7.'),
('read_p99_ms', 550, 'waiting', 'ms', 'read_ms_alone / (1 - utilisation * utilisation)', 'p99 latency of a read-only call.'),
('write_p99_ms', 560, 'waiting', 'ms', 'write_ms_alone / (1 - utilisation * utilisation)', 'p99 latency of a writing call.'),
('search_p99_ms', 570, 'waiting', 'ms', 'search_ms_alone / (1 - utilisation * utilisation)', 'p99 latency of a route search.'),

('hosts', 575, 'deployment', 'hosts', '2 * ceil(replicas / 2) + 1', 'A cluster''s database hosts, of which there must be an odd number, or the only machine of another shape.'),
('host_api', 576, 'deployment', 'processes', '1', 'API processes on each of those hosts.'),
('host_live', 577, 'deployment', 'processes', '1', 'Live gateways on each of those hosts.'),
('host_alarm_workers', 578, 'deployment', 'processes', '1', 'Alarm workers on each of those hosts.'),
('host_cores', 579, 'deployment', 'cores', '2 * ceil((greatest(primary_cores, read_cores / (hosts - 2) + replay_cores) + replay_cores + (redis_cores + worker_cores) / (hosts - 1) + api_cores / api_processes + live_cores / live_processes + host_routing_cores) / utilisation / 2)', 'Cores of each of those hosts, with the analysts'' standby, if one host is lost.'),
('host_memory_gb', 580, 'deployment', 'GB', 'ceil(greatest(2 * host_cores, 8 * redis_memory_gb))', 'Memory of each of those hosts, of which Redis gets an eighth. Large maps need more.'),
('host_disk_gb', 581, 'deployment', 'GB', 'ceil(2.5 * storage_gb)', 'Disk of each of those hosts, with a fifth left free. In a cluster, it has room for the analysts'' standby.'),
('further_api', 582, 'deployment', 'processes', 'greatest(0, api_processes - (hosts - 1) * host_api)', 'API processes that the database hosts lack if one of them is lost.'),
('further_live', 583, 'deployment', 'processes', 'greatest(0, live_processes - (hosts - 1) * host_live)', 'Live gateways that they then lack.'),
('further_alarm_workers', 584, 'deployment', 'processes', 'greatest(0, alarm_workers - (hosts - 1) * host_alarm_workers)', 'Alarm workers that they then lack.'),
('further_hosts', 585, 'deployment', 'hosts', 'ceil(greatest((further_api + further_live + further_alarm_workers) / (stateless_cores - 1), routing_cores / utilisation - (hosts - 1)))', 'Stateless hosts for those processes and for enough route engines. Each keeps a core for its route engine and its lane for alarms.'),
('stateless_hosts', 586, 'deployment', 'hosts', 'further_hosts + least(1, further_hosts)', 'Stateless hosts, including a spare one.'),
('stateless_api', 587, 'deployment', 'processes', 'greatest(1, ceil(further_api / greatest(1, further_hosts)))', 'API processes on each stateless host.'),
('stateless_live', 588, 'deployment', 'processes', 'greatest(1, ceil(further_live / greatest(1, further_hosts)))', 'Live gateways on each stateless host.'),
('stateless_alarm_workers', 589, 'deployment', 'processes', 'greatest(1, ceil(further_alarm_workers / greatest(1, further_hosts)))', 'Alarm workers on each stateless host.'),
('stateless_cores', 590, 'deployment', 'cores', 'least(32, greatest(2, ceil(stateless_host_cores)))', 'Cores of each stateless host.'),
('stateless_memory_gb', 591, 'deployment', 'GB', 'greatest(4, stateless_cores)', 'Memory of each stateless host. Large maps need more.'),
('host_routing_cores', 592, 'deployment', 'cores', 'routing_cores / greatest(1, hosts + stateless_hosts - 1)', 'Mean CPU of each machine''s route engine.'),
('default_sockets_share', 593, 'deployment', 'of sockets', '0', 'On one machine of 16 cores, the WebSockets divided by those that its default live gateways admit.'),
-- This is Budget.needed of ops/servers/counts.py. A test keeps the two equal.
('database_connections', 594, 'deployment', 'connections', '44 + hosts * (5 * (host_api + host_live) + 7 * host_alarm_workers + 30) + stateless_hosts * (7 * stateless_alarm_workers + 12) + (stateless_hosts + least(1, hosts - 1)) * 5 * (stateless_api + stateless_live)', 'The lowest max_connections with which all processes start.'),

('walks_month', 600, 'money', '1/month', 'users * daily_share_usually * walks_a_day_usually * 30.4', 'Walks in a month of ordinary days.'),
('texts_month', 610, 'money', '1/month', 'users * codes_a_user + walks_month * alerts_a_million_walks_usually / 1000000 * contacts_an_alert * (texts_a_contact + unanswered_share * repeats_an_alert) + walks_month * watched_share_usually * (warnings_a_walk + arrivals_a_walk * contacts_an_alert)', 'SMS with codes, invitations, alerts, repeats, warnings and arrivals.'),
('voice_month', 620, 'money', '1/month', 'walks_month * alerts_a_million_walks_usually / 1000000 * contacts_an_alert * (calls_a_contact + unanswered_share * repeats_an_alert) + walks_month * watched_share_usually * warnings_a_walk * calls_a_warning', 'Phone calls for alerts, repeats and warnings.'),
('text_price', 630, 'money', 'USD', '(share_us * sms_us + share_gb * sms_gb + share_de * sms_de + share_in * sms_in + greatest(0, 1 - share_us - share_gb - share_de - share_in) * sms_cities) / greatest(1, share_us + share_gb + share_de + share_in)', 'The price of one SMS part, averaged over your countries.'),
('texts_cost', 640, 'money', 'USD/month', 'texts_month * parts_a_text * text_price + voice_month * voice_minute', 'SMS and phone calls.'),
('ai_calls_month', 650, 'money', '1/month', 'walks_month * analyses_a_walk * segments_an_analysis * new_text_share / segments_an_ai_call', 'Calls to the light model.'),
('ai_cost', 660, 'money', 'USD/month', 'ai_calls_month * (ai_input_tokens * (ai_light_input + ai_review_share * ai_strong_input) + ai_output_tokens * (ai_light_output + ai_review_share * ai_strong_output)) / 1000000', 'Calls to language models.'),
('app_cores', 700, 'money', 'cores', 'greatest(6, ceil((gateway_cores + api_cores + live_cores + routing_cores + redis_cores + worker_cores) / utilisation))', 'Cores for everything except a separate PostgreSQL. A cluster has at least three hosts of two cores.'),
('database_server_cores', 710, 'money', 'cores', 'greatest(2, ceil(greatest(primary_cores, read_cores / (replicas - 1) + replay_cores) / utilisation))', 'Cores of each separate PostgreSQL server. Any of them may become the primary.'),
('database_cores', 720, 'money', 'cores', 'database_server_cores * (1 + replicas) + greatest(2, ceil(replay_cores / utilisation))', 'Cores of all separate PostgreSQL servers.'),
('machines_cost', 730, 'money', 'USD/month', '(app_cores + database_cores) * core_month * (1 + other_regions)', 'Machines and managed services, sized for the busiest hour and rented all month.'),
('disks_cost', 740, 'money', 'USD/month', '(storage_gb * (2 + replicas) * disk_gb_month + (archive_gb + backup_gb) * archive_gb_month) * (1 + other_regions)', 'Disks of all servers, archives and backups.'),
('egress_gb_month', 750, 'money', 'GB/month', '(walks_month * (searches_a_walk_usually * bytes_out_a_search + (reads_a_walk_usually + writes_a_walk_usually) * bytes_out_a_call) + positions_month / positions_a_post * (300 + 250 * watchers_a_walk_usually) + other_regions * positions_month * wal_bytes_a_position) / 1000000000', 'Traffic to phones and to other regions.'),
('egress_cost', 760, 'money', 'USD/month', 'egress_gb_month * egress_gb', 'Traffic to phones.'),
('platform_cost', 770, 'money', 'USD/month', 'machines_cost + disks_cost + egress_cost', 'Machines, disks and traffic.'),
('total_cost', 780, 'money', 'USD/month', 'platform_cost + texts_cost + ai_cost', 'The total, without staff.'),
('cost_a_user', 790, 'money', 'USD/month', 'total_cost / users', 'The total per user.'),
('cost_a_watched_walk', 800, 'money', 'USD', 'total_cost / greatest(1, walks_month * watched_share_usually)', 'The total per watched walk.'),
('people', 810, 'money', 'people', 'people_at_least + users * people_a_million_users / 1000000', 'Staff for operations and support.'),
('people_cost', 820, 'money', 'USD/month', 'people * person_month', 'The cost of that staff. It is not part of the total.')
on conflict (quantity) do update set
    place = excluded.place, component = excluded.component, unit = excluded.unit, formula = excluded.formula, meaning = excluded.meaning;

create table if not exists core.plan_limits (
    quantity text primary key references core.plan_quantities on update cascade on delete cascade,
    most float8 not null check (most > 0),
    meaning text not null,
    remedy text not null
);
comment on table core.plan_limits is 'The bottlenecks that are reached first as the number of users grows.';
comment on column core.plan_limits.most is 'The highest value of the quantity that the platform can handle.';
insert into core.plan_limits (quantity, most, meaning, remedy) values
('one_server_cores', 10, 'One server of 16 cores is 62 % busy.', 'Move PostgreSQL to its own server, or use a cluster.'),
('replay_work', 0.7, 'A standby replays WAL in one process, and falls behind.', 'Split the regions over several primaries.'),
('primary_cores', 60, 'One primary of 96 cores is 62 % busy.', 'Split the regions over several primaries.'),
('wal_mb_second', 200, 'Sending WAL to all standbys fills a link of 10 Gbit/s.', 'Send fewer positions, or use several primaries.'),
('replicas', 50, 'One primary cannot feed more standbys.', 'Use cascading standbys.'),
('connections', 1000000, 'The one active gateway holds a million WebSockets.', 'Add gateway hosts through DNS.'),
('nginx_workers', 16, 'nginx runs out of CPU or worker_connections on a machine of 16 cores.', 'Give nginx a larger machine.'),
('default_sockets_share', 1, 'The four live gateways that a machine of 16 cores starts are full.', 'Set SAFEROUTE_PROCESSES as `saferoute plan deployment` says.'),
('host_api', 32, 'One machine runs at most 32 API processes.', 'Use a cluster with stateless hosts.'),
('host_live', 32, 'One machine runs at most 32 live gateways.', 'Use a cluster with stateless hosts.'),
('host_alarm_workers', 32, 'One machine runs at most 32 alarm workers.', 'Use a cluster with stateless hosts.'),
('host_routing_cores', 1, 'A machine has one route engine, whose usual searches share one core.', 'Use a cluster with stateless hosts.'),
('database_connections', 1000, 'PostgreSQL runs a process for each of 1,000 connections.', 'Use fewer and larger hosts, or PgBouncer.'),
('storage_gb', 20000, 'A backup or a new standby takes longer than a night to copy.', 'Shorten the retention, or use several primaries.'),
('partitions', 10000, 'Query planning and backups slow down.', 'Use larger regions.')
on conflict (quantity) do update set meaning = excluded.meaning, remedy = excluded.remedy;

create table if not exists core.plan_evidence (
    quantity text primary key references core.plan_limits on update cascade on delete cascade,
    scale text not null references core.plan_quantities on update cascade on delete cascade,
    measured float8 not null check (measured > 0),
    source text not null
);
create index if not exists plan_evidence_scale on core.plan_evidence (scale);
comment on table core.plan_evidence is 'How close a benchmark has come to each limit. `saferoute plan limits` shows how many times larger than the benchmark the load at the limit is, and so how far the forecast extrapolates.';
comment on column core.plan_evidence.quantity is 'The limit, as named in core.plan_limits.';
comment on column core.plan_evidence.scale is 'The quantity that is used to compare the load in the benchmark with the load at the limit.';
comment on column core.plan_evidence.measured is 'The largest value that the quantity named in scale reached in the benchmark.';
insert into core.plan_evidence (quantity, scale, measured, source) values
('one_server_cores', 'positions', 230, 'bench/capacity'),
('replay_work', 'watched', 18000, 'bench/replay'),
('primary_cores', 'positions', 2110, 'bench/primary'),
('wal_mb_second', 'watched', 18000, 'bench/replay'),
('replicas', 'replicas', 2, 'bench/ha'),
('connections', 'connections', 10000, 'bench/live'),
('nginx_workers', 'connections', 10000, 'bench/live'),
('default_sockets_share', 'connections', 10000, 'bench/live'),
('host_live', 'connections', 10000, 'bench/live'),
('partitions', 'partitions', 6100, 'bench/towns')
on conflict (quantity) do update set scale = excluded.scale, measured = excluded.measured, source = excluded.source;
