-- The default inputs of forecasts. An upgrade rewrites their descriptions, but keeps the values that an operator has set.
insert into core.plan_inputs (name, low, likely, high, unit, meaning, source, as_of, is_measured) values
('daily_share', 0.1, 0.2, 0.35, 'of users', 'The share of monthly users who open the app on a given day.', 'assumption: between a navigation app and a messenger', '2026-12-20', false),
('walks_a_day', 0.5, 1.2, 2, 'walks', 'Walks per daily user.', 'assumption', '2026-12-20', false),
('walk_minutes', 8, 15, 25, 'min', 'The duration of a walk.', 'mean 14.9 min, median 10 (survey of 2009, doi 10.1016/j.amepre.2012.03.015); 16 min (survey of 2017, rosap.ntl.bts.gov/view/dot/58741)', '2017-12-31', false),
('watched_share', 0.2, 0.5, 0.8, 'of walks', 'The share of walks that are watched, which means that the phone sends positions.', 'assumption', '2026-12-20', false),
('positions_a_minute', 6, 12, 20, '1/min', 'Positions that a phone records during a watched walk.', 'every 5 s in comparable apps', '2026-12-20', false),
('positions_a_post', 1, 2, 10, 'positions', 'Positions per upload. A phone without signal uploads several at once later.', 'assumption', '2026-12-20', false),
('watchers_a_walk', 0.3, 1, 3, 'people', 'People who follow a watched walk live.', 'assumption', '2026-12-20', false),
('searches_a_walk', 1, 2, 4, 'calls', 'Route searches before and during a walk.', 'assumption', '2026-12-20', false),
('reads_a_walk', 4, 10, 25, 'calls', 'Read-only calls per walk, apart from route searches.', 'assumption', '2026-12-20', false),
('writes_a_walk', 2, 4, 8, 'calls', 'Writing calls per walk, apart from uploads: start, watch, share, check in and end.', 'assumption', '2026-12-20', false),
('sign_ins_a_month', 0.1, 0.5, 2, 'calls', 'Password sign-ins per user and month.', 'assumption: the app keeps people signed in', '2026-12-20', false),
('reports_a_walk', 0.001, 0.01, 0.05, 'reports', 'Reports, tracks and exports that are requested per walk.', 'assumption', '2026-12-20', false),
('alerts_a_million_walks', 20, 100, 500, 'alerts', 'Alerts per million walks, from SOS calls and from walks that fall silent.', 'assumption; look at ops.alerts of your own platform', '2026-12-20', false),
('contacts_an_alert', 2, 3, 5, 'people', 'Contacts who are notified of an alert.', 'assumption', '2026-12-20', false),
('texts_a_contact', 1, 2, 4, 'texts', 'SMS to each contact during an alert.', 'assumption', '2026-12-20', false),
('calls_a_contact', 0.1, 0.4, 1, 'calls', 'Phone calls to each contact during an alert. A contact is called if they do not answer an SMS.', 'assumption', '2026-12-20', false),
('codes_a_user', 0.05, 0.15, 0.4, 'texts', 'Sign-in codes and invitations by SMS, per user and month.', 'assumption: new phones, new accounts, new contacts', '2026-12-20', false),
('parts_a_text', 1, 1.3, 2, 'parts', 'Billed parts per SMS in a Latin script. Set 2 to 5 for Hindi and other scripts.', 'the texts of core.message_templates, with a name and a link', '2026-12-20', false),
('share_us', 0, 0, 0, 'of users', 'The share of users whose SMS cost sms_us. Users outside the four shares cost sms_cities.', 'none, unless you set it', '2026-12-26', false),
('share_gb', 0, 0, 0, 'of users', 'The share of users whose SMS cost sms_gb (United Kingdom).', 'none, unless you set it', '2026-12-26', false),
('share_de', 0, 0, 0, 'of users', 'The share of users whose SMS cost sms_de (Germany).', 'none, unless you set it', '2026-12-26', false),
('share_in', 0, 0, 0, 'of users', 'The share of users whose SMS cost sms_in (India).', 'none, unless you set it', '2026-12-26', false),
('analyses_a_walk', 0.05, 0.3, 1, 'calls', 'Requests for an explanation of risk, per walk.', 'assumption', '2026-12-20', false),
('segments_an_analysis', 6, 12, 25, 'cells', 'Cells of 100 m by 150 m that a walk passes through.', 'walks of 1 to 2.5 km', '2026-12-20', false),
('new_text_share', 0.005, 0.03, 0.2, 'of cells', 'The share of cells that have no cached text, so that a model must write one.', 'assumption: new crimes come monthly', '2026-12-20', false),
('segments_an_ai_call', 10, 22, 25, 'cells', 'Cells per call to a model.', 'at most 25; less when little is asked', '2026-12-20', false),
('ai_review_share', 0.02, 0.08, 0.2, 'of texts', 'The share of texts that the strong model rewrites.', 'core.review_rules; see ops.ai_reviews', '2026-12-20', false),
('ai_input_tokens', 1200, 1800, 3000, 'tokens', 'Input tokens of a model call for 25 cells.', 'measured with the stand-in: 1,790 for cells with one to six classes of crime', '2026-12-26', false),
('ai_output_tokens', 600, 850, 1700, 'tokens', 'Output tokens of a model call for 25 cells.', 'measured with the stand-in: 830 as compact JSON, 1,500 indented; thinking comes on top', '2026-12-26', false),
('retention_days', 30, 30, 30, 'days', 'How long positions stay in the database.', 'core.part_config', '2026-12-20', false),
('archive_days', 365, 365, 365, 'days', 'How long archives of positions are kept.', 'assumption', '2026-12-20', false),
('backup_days', 14, 14, 14, 'days', 'How far back a restore can reach.', 'SAFEROUTE_BACKUP_DAYS', '2026-12-20', false),
('other_regions', 0, 0, 0, 'regions', 'Additional regions that hold a full copy of the platform, for disaster recovery.', 'none, unless you set it', '2026-12-20', false),
('managed_standbys', 1, 1, 1, 'servers', 'Failover standbys of a managed PostgreSQL. They are billed like the primary and serve no reads.', 'Multi-AZ at Amazon RDS, high availability at Cloud SQL', '2026-12-26', false),
('people_at_least', 0.1, 0.5, 2, 'people', 'The minimum staff to operate the platform.', 'assumption: with no share in nights on call', '2026-12-20', false),
('people_a_million_users', 1, 4, 10, 'people', 'Additional staff for operations and support, per million users.', 'assumption', '2026-12-20', false),
('gateway_us_a_call', 24, 30, 90, 'µs CPU', 'nginx''s CPU per call, without wake-ups.', 'bench/ha, commit 29cd6d5f', '2026-12-18', false),
('gateway_us_a_wake', 129, 258, 517, 'µs CPU', 'nginx''s extra CPU if a call wakes an idle process.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('gateway_us_a_search', 17.9, 35.8, 71.6, 'µs CPU', 'nginx''s extra CPU to compress the response to a route search.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('gateway_us_a_message', 16.5, 33.1, 66.1, 'µs CPU', 'nginx''s CPU to forward one position to one watcher.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('api_idle_cores', 0.0061, 0.0122, 0.0244, 'cores', 'CPU of two idle API processes.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('api_us_a_call', 250, 340, 450, 'µs CPU', 'The API''s CPU per call, without wake-ups.', 'bench/rpc, commit 2941bf47', '2026-12-18', false),
('api_us_a_commit', 78.1, 156, 312, 'µs CPU', 'The API''s CPU per transaction that stores positions. One transaction may serve many calls.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('api_us_a_wake', 486, 973, 1950, 'µs CPU', 'The API''s extra CPU if a call wakes an idle process.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('api_us_a_position', 16.2, 32.4, 64.8, 'µs CPU', 'The API''s CPU per uploaded position.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('api_us_a_search', 250, 499, 999, 'µs CPU', 'The API''s extra CPU for the large response to a route search.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('live_idle_cores', 0.00484, 0.00968, 0.0194, 'cores', 'CPU of two idle live gateways.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('live_us_a_post', 78.4, 157, 313, 'µs CPU', 'The live gateways'' CPU per upload of a walk that has a watcher.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('live_us_a_message', 0, 4.14, 8.27, 'µs CPU', 'A live gateway''s CPU to send one position to one watcher.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('live_us_a_connection', 7.57, 15.9, 31.8, 'µs CPU a second', 'A live gateway''s CPU per open connection, for polling the state of walks.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('live_us_a_watch', 1200, 2400, 4800, 'µs CPU', 'A live gateway''s CPU when a watcher connects and subscribes.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('live_kb_a_watcher', 16, 20, 35, 'kB', 'A live gateway''s memory per connection.', 'bench/live, commit d3cfc4cc', '2026-12-18', false),
('routing_idle_cores', 0.000383, 0.000766, 0.00153, 'cores', 'CPU of an idle route engine.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('routing_us_a_search', 246, 492, 984, 'µs CPU', 'A route engine''s CPU per search for three walks, including the hourly update of its weights.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('primary_idle_cores', 0.0277, 0.0555, 0.111, 'cores', 'CPU of the idle primary, for maintenance, queues and scheduled tasks.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('primary_us_a_commit', 652, 1300, 2610, 'µs CPU', 'The primary''s CPU per transaction that stores positions.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('primary_us_a_post', 30, 50, 300, 'µs CPU', 'The primary''s CPU per upload within that transaction.', 'bench/ingest, commit eea2101c', '2026-12-18', false),
('primary_us_a_position', 58.5, 117, 237, 'µs CPU', 'The primary''s CPU per stored position.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('primary_us_a_walk', 0, 84.5, 169, 'µs CPU a second', 'The primary''s CPU per watched walk. Workers check each one every 15 seconds.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('primary_us_a_write', 1640, 3280, 6570, 'µs CPU', 'The primary''s CPU per writing call, apart from uploads.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('primary_us_a_message', 8420, 16800, 33700, 'µs CPU', 'The primary''s CPU per SMS, call or e-mail of an alert.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('commit_ms', 1.29, 2.59, 5.17, 'ms', 'The duration of a transaction that stores positions. Uploads that arrive meanwhile share the next one.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('standby_idle_cores', 0.00151, 0.00302, 0.00604, 'cores', 'CPU of the API''s standby without reads.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('standby_us_a_search', 2410, 4820, 9630, 'µs CPU', 'A standby''s CPU per route search with three described walks.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('standby_us_a_read', 1680, 3370, 6730, 'µs CPU', 'A standby''s CPU per read-only call, apart from route searches.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('standby_us_a_watch', 2490, 4990, 9970, 'µs CPU', 'A standby''s CPU for the snapshot of a walk that a new watcher receives.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('standby_us_a_connection', 13.7, 27.3, 54.6, 'µs CPU a second', 'A standby''s CPU per walk that has a watcher. Live gateways poll its state.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('replay_idle_cores', 0.00057, 0.00114, 0.00228, 'cores', 'CPU of a standby that has no reads and no WAL to replay.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('replay_us_a_wake', 139, 278, 557, 'µs CPU', 'A standby''s extra CPU if a transaction wakes its idle replay process.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('replay_ms_a_mb', 19.2, 67.9, 136, 'ms CPU', 'A standby''s CPU to receive and replay one megabyte of WAL at light load.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('replay_mb_second', 25, 25, 75, 'MB/s', 'The rate at which a standby that has fallen behind replays WAL, not counting full-page images.', 'bench/replay: 25 for the WAL of the product''s functions, 75 for the same rows written in bulk', '2026-12-26', false),
('redis_idle_cores', 0.00949, 0.019, 0.038, 'cores', 'CPU of six idle Redis nodes, which exchange heartbeats.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('redis_us_a_wake', 120, 241, 482, 'µs CPU', 'Redis''s extra CPU if an operation wakes an idle node.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('redis_us_an_operation', 10, 20, 40, 'µs CPU', 'Redis''s CPU per operation, without wake-ups.', 'bench/limits, commit cf70083c', '2026-12-18', false),
('redis_bytes_a_walk', 172, 344, 688, 'bytes', 'Redis memory for the newest position of a watched walk.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('redis_bytes_a_session', 500, 1500, 3000, 'bytes', 'Redis memory for one person''s session and rate-limit counters.', 'estimate: a count takes 136 bytes, each person has some in each class of calls', '2026-12-20', false),
('worker_idle_cores', 0.00885, 0.0177, 0.0354, 'cores', 'CPU of five workers with empty queues.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('worker_ms_a_message', 2.24, 4.49, 8.97, 'ms CPU', 'A worker''s CPU per SMS, call or e-mail.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('bytes_a_position', 119, 237, 474, 'bytes', 'Disk space per position, including indexes.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('wal_idle_bytes', 1450, 2900, 5800, 'bytes/s', 'WAL of an idle platform.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('wal_bytes_a_post', 126, 251, 502, 'bytes', 'WAL per upload, apart from its positions.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('wal_bytes_a_position', 211, 421, 843, 'bytes', 'WAL per position.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('wal_bytes_a_walk', 2.69, 14.9, 29.7, 'bytes/s', 'WAL per watched walk. Each check by a worker updates its row.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('wal_bytes_a_write', 730, 1460, 2920, 'bytes', 'WAL per writing call, apart from uploads.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('wal_bytes_a_message', 4680, 9360, 18700, 'bytes', 'WAL per SMS, call or e-mail of an alert.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('post_ms_alone', 3.91, 7.81, 15.6, 'ms', 'p99 latency of an upload through the gateway, on an idle machine.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('read_ms_alone', 8.77, 17.5, 35.1, 'ms', 'p99 latency of a read-only call on an idle machine.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('write_ms_alone', 5.59, 11.2, 22.4, 'ms', 'p99 latency of a writing call on an idle machine.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('search_ms_alone', 5.66, 11.3, 22.6, 'ms', 'p99 latency of a route search on an idle machine.', 'bench/plan, commit 0eca0ceb; half to twice that on other machines', '2026-12-26', true),
('api_ms_a_sign_in', 15, 25, 40, 'ms CPU', 'The API''s CPU to check a password.', 'Argon2id with the parameters of api/accounts/passwords.py', '2026-12-20', false),
('worker_s_a_report', 0.1, 0.5, 3, 's CPU', 'A worker''s CPU for the report of a walk.', 'assumption', '2026-12-20', false),
('bytes_out_a_call', 500, 1500, 4000, 'bytes', 'The size of a response, compressed and with headers.', 'answers of the demo city', '2026-12-20', false),
('bytes_out_a_search', 4000, 9000, 20000, 'bytes', 'The size of the response to a route search.', 'answers of the demo city', '2026-12-20', false),
('busy_cost_share', 0.32, 0.43, 0.76, 'of the cost', 'The CPU cost of one additional call on a busy server, divided by its cost under light load. Busy processes need fewer wake-ups and find their caches warm.', 'fitted to bench/capacity, at 130,000 users on two cores', '2026-12-27', false),
('utilisation', 0.5, 0.6, 0.7, 'of a core', 'The highest CPU utilisation to plan for. Latency rises steeply above it.', 'a queue with random arrivals waits as long as it works at 50 %, and 2.3 times as long at 70 %', '2026-12-20', false)
on conflict (name) do update set meaning = excluded.meaning;

insert into core.plan_scenarios (scenario, busiest_hour, meaning, source) values
('ordinary-day', 42, 'A Tuesday evening at 18:00.', 'core.plan_hours'),
('friday-night', 119, 'The hour before midnight on a Friday.', 'core.plan_hours'),
('new-years-eve', 144, 'The hour after midnight: everybody walks home at once.', 'more than twice the usual demand (Bolt); 3.5 times within half an hour after midnight (Uber)'),
('storm', 42, 'Buses and trains stop: more people walk, for longer, and look for a way again.', 'assumption'),
('mass-sos', 119, 'An attack in a city centre on a Friday night: one walker in a hundred calls for help.', 'assumption'),
('in-the-news', 42, 'The app is in the news: new accounts, searches out of curiosity, few walks.', 'assumption')
on conflict (scenario) do nothing;

insert into core.plan_factors (scenario, input, low, likely, high) values
('new-years-eve', 'walks_a_day', 2, 3.5, 5),
('new-years-eve', 'watched_share', 1, 1.3, 1.6),
('new-years-eve', 'watchers_a_walk', 1, 1.5, 2),
('new-years-eve', 'alerts_a_million_walks', 1, 3, 10),
('storm', 'walks_a_day', 1.2, 1.8, 3),
('storm', 'walk_minutes', 1.2, 1.6, 2.5),
('storm', 'searches_a_walk', 1.5, 2, 3),
('storm', 'alerts_a_million_walks', 1, 2, 5),
('mass-sos', 'alerts_a_million_walks', 30, 100, 300),
('mass-sos', 'watchers_a_walk', 2, 4, 8),
('mass-sos', 'reads_a_walk', 2, 4, 8),
('in-the-news', 'daily_share', 1, 1.5, 2),
('in-the-news', 'searches_a_walk', 3, 6, 12),
('in-the-news', 'codes_a_user', 4, 10, 20)
on conflict (scenario, input) do nothing;

-- The assumed distribution of walks over the week. It has bell curves for going to work, going home and nights out,
-- which are busiest on Friday and Saturday. Replace the rows with your own once you have data.
insert into core.plan_hours (week_hour, share)
select
    h.week_hour,
    h.weight / sum(h.weight) over ()
from (
    select
        g.week_hour,
        0.1
        + 0.5 * exp(-power(g.week_hour % 24 - 8, 2) / 2.0) * (g.week_hour < 120)::integer
        + exp(-power(g.week_hour % 24 - 18, 2) / 6.0)
        -- The weight of each night of the week, starting with the night from Sunday to Monday.
        + (array[0.5, 0.3, 0.3, 0.4, 0.6, 1.8, 2.0])[1 + (g.week_hour + 12) % 168 / 24]
        * exp(-power((g.week_hour + 12) % 24 - 11.5, 2) / 4.5) as weight
    from generate_series(0, 167) as g (week_hour)
) as h
on conflict (week_hour) do nothing;
