-- The inputs of a forecast as we know them. What you have changed stays.
insert into core.plan_inputs (name, low, likely, high, unit, meaning, source, as_of, is_measured) values
('daily_share', 0.1, 0.2, 0.35, 'of users', 'People who open the app on a day, of those who do in a month.', 'assumption: between a navigation app and a messenger', '2026-12-20', false),
('walks_a_day', 0.5, 1.2, 2, 'walks', 'Walks of one of them on that day.', 'assumption', '2026-12-20', false),
('walk_minutes', 8, 15, 25, 'min', 'How long a walk takes.', 'mean 14.9 min, median 10 (survey of 2009, doi 10.1016/j.amepre.2012.03.015); 16 min (survey of 2017, rosap.ntl.bts.gov/view/dot/58741)', '2017-12-31', false),
('watched_share', 0.2, 0.5, 0.8, 'of walks', 'Walks that are watched: positions are sent, arrival is awaited.', 'assumption', '2026-12-20', false),
('positions_a_minute', 6, 12, 20, '1/min', 'Positions that a phone sends while it is watched.', 'every 5 s in comparable apps', '2026-12-20', false),
('positions_a_post', 1, 2, 10, 'positions', 'Positions in one call: phones without signal send them later together.', 'assumption', '2026-12-20', false),
('watchers_a_walk', 0.3, 1, 3, 'people', 'People who look at a watched walk live.', 'assumption', '2026-12-20', false),
('searches_a_walk', 1, 2, 4, 'calls', 'Searches for a route before and during a walk.', 'assumption', '2026-12-20', false),
('reads_a_walk', 4, 10, 25, 'calls', 'Other calls that only read.', 'assumption', '2026-12-20', false),
('writes_a_walk', 2, 4, 8, 'calls', 'Other calls that write: begin, watch, share, check in, end.', 'assumption', '2026-12-20', false),
('sign_ins_a_month', 0.1, 0.5, 2, 'calls', 'Times a user signs in with a password.', 'assumption: the app keeps people signed in', '2026-12-20', false),
('reports_a_walk', 0.001, 0.01, 0.05, 'reports', 'Reports, tracks and exports that walkers ask for.', 'assumption', '2026-12-20', false),
('alerts_a_million_walks', 20, 100, 500, 'alerts', 'Calls for help, and walks that went silent.', 'assumption; look at ops.alerts of your own platform', '2026-12-20', false),
('contacts_an_alert', 2, 3, 5, 'people', 'Contacts who are told.', 'assumption', '2026-12-20', false),
('texts_a_contact', 1, 2, 4, 'texts', 'Texts to each of them until the alert has ended.', 'assumption', '2026-12-20', false),
('calls_a_contact', 0.1, 0.4, 1, 'calls', 'Phone calls to each of them: who has not answered a text is called.', 'assumption', '2026-12-20', false),
('codes_a_user', 0.05, 0.15, 0.4, 'texts', 'Codes and invitations by text, a user and month.', 'assumption: new phones, new accounts, new contacts', '2026-12-20', false),
('parts_a_text', 1, 1.3, 2, 'parts', 'Parts that a provider bills for one text.', 'the texts of core.message_templates, with a name and a link', '2026-12-20', false),
('share_us', 0, 0.3, 1, 'of users', 'People with a phone number of the United States or Canada.', 'assumption: change these shares to your countries', '2026-12-20', false),
('share_gb', 0, 0.3, 1, 'of users', 'People with a phone number of the United Kingdom.', 'assumption', '2026-12-20', false),
('share_de', 0, 0.2, 1, 'of users', 'People with a phone number of Germany, or a country as dear.', 'assumption', '2026-12-20', false),
('share_in', 0, 0.2, 1, 'of users', 'People with a phone number of India, or a country as dear.', 'assumption', '2026-12-20', false),
('analyses_a_walk', 0.05, 0.3, 1, 'calls', 'Walks whose risk people have explained.', 'assumption', '2026-12-20', false),
('segments_an_analysis', 6, 12, 25, 'cells', 'Cells of 100 m by 150 m that a walk passes.', 'walks of 1 to 2.5 km', '2026-12-20', false),
('new_text_share', 0.005, 0.03, 0.2, 'of cells', 'Cells for which a model has to write: the others have a text.', 'assumption: new crimes come monthly', '2026-12-20', false),
('segments_an_ai_call', 10, 22, 25, 'cells', 'Cells that share a call to a model.', 'at most 25; less when little is asked', '2026-12-20', false),
('ai_review_share', 0.02, 0.08, 0.2, 'of texts', 'Texts that the strong model writes again.', 'core.review_rules; see ops.ai_reviews', '2026-12-20', false),
('ai_input_tokens', 1500, 2500, 4000, 'tokens', 'Input of a call for 25 cells.', 'measured with the stand-in', '2026-12-20', false),
('ai_output_tokens', 1200, 2500, 5000, 'tokens', 'Output of a call for 25 cells.', 'measured with the stand-in', '2026-12-20', false),
('retention_days', 30, 30, 30, 'days', 'How long positions are kept in the database.', 'core.part_config', '2026-12-20', false),
('archive_days', 365, 365, 365, 'days', 'How long archives of positions are kept.', 'assumption', '2026-12-20', false),
('backup_days', 14, 14, 14, 'days', 'Days back that a restore can reach.', 'SAFEROUTE_BACKUP_DAYS', '2026-12-20', false),
('other_regions', 0, 0, 0, 'regions', 'Further regions that have everything once more, in case the first is lost.', 'none, unless you set it', '2026-12-20', false),
('people_at_least', 0.1, 0.5, 2, 'people', 'Who look after the platform, however few use it.', 'assumption: with no share in nights on call', '2026-12-20', false),
('people_a_million_users', 1, 4, 10, 'people', 'Who look after the platform and answer users, for each million of them.', 'assumption', '2026-12-20', false),
('gateway_us_a_call', 24, 30, 90, 'µs CPU', 'Of nginx for a call, if it never sleeps.', 'bench/ha, commit 29cd6d5f', '2026-12-18', false),
('gateway_us_a_wake', 180, 359, 719, 'µs CPU', 'Of nginx if it slept when something came.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('gateway_us_a_search', 147, 294, 589, 'µs CPU', 'Of nginx for a search besides: it packs the walks.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('gateway_us_a_message', 22, 43.9, 87.8, 'µs CPU', 'Of nginx for a position that a watcher is told.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('api_idle_cores', 0.00714, 0.0143, 0.0286, 'cores', 'Of two API processes while nobody calls.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('api_us_a_call', 250, 340, 450, 'µs CPU', 'Of the API for a call, if it never sleeps.', 'bench/rpc, commit 2941bf47', '2026-12-18', false),
('api_us_a_commit', 392, 785, 1570, 'µs CPU', 'Of the API to store positions, of one call or of many together.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('api_us_a_wake', 769, 1540, 3080, 'µs CPU', 'Of an API process that slept when a call came.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('api_us_a_position', 0, 5.03, 14.9, 'µs CPU', 'Of the API for each position of a call.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('api_us_a_search', 286, 572, 1140, 'µs CPU', 'Of the API for a search besides: the answer is large.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('live_idle_cores', 0.00651, 0.013, 0.026, 'cores', 'Of two live gateways while nobody watches.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('live_us_a_post', 110, 221, 441, 'µs CPU', 'Of the live gateways for a call whose newest position somebody watches.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('live_us_a_message', 3.22, 25.4, 50.7, 'µs CPU', 'Of a live gateway for each watcher who is told.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('live_us_a_connection', 5.11, 10.2, 20.4, 'µs CPU a second', 'Of a live gateway for a connection that is open: it asks how walks stand.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('live_us_a_watch', 2340, 4670, 9340, 'µs CPU', 'Of a live gateway for a watcher who begins to look.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('live_kb_a_watcher', 16, 20, 35, 'kB', 'Memory of a live gateway for a connection.', 'bench/live, commit d3cfc4cc', '2026-12-18', false),
('routing_idle_cores', 0.000382, 0.000763, 0.00153, 'cores', 'Of a route engine while nobody searches.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('routing_us_a_search', 969, 1940, 3880, 'µs CPU', 'Of a route engine for three walks, with the weights of new hours.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('primary_idle_cores', 0.0475, 0.095, 0.19, 'cores', 'Of the primary while nobody calls: upkeep, queues, clocks.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('primary_us_a_commit', 0, 2550, 5110, 'µs CPU', 'Of the primary for a transaction that stores positions of one call or many.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('primary_us_a_post', 30, 50, 300, 'µs CPU', 'Of the primary for each call in it.', 'bench/ingest, commit eea2101c', '2026-12-18', false),
('primary_us_a_position', 18, 36, 72.1, 'µs CPU', 'Of the primary for each position in it.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('primary_us_a_walk', 27.1, 54.2, 108, 'µs CPU a second', 'Of the primary for a watched walk: workers look at it every 15 seconds.', 'bench/plan, commit 76ae1817; half to twice that on other machines', '2026-12-25', true),
('primary_us_a_write', 2060, 4120, 8240, 'µs CPU', 'Of the primary for another write.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('primary_us_a_message', 9640, 19300, 38600, 'µs CPU', 'Of the primary for a text, call or e-mail about an alert.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('commit_ms', 1.93, 3.86, 7.71, 'ms', 'How long such a transaction takes: what comes meanwhile is stored together by the next one.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('standby_idle_cores', 0.0037, 0.0074, 0.0148, 'cores', 'Of the API''s standby while nobody reads.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('standby_us_a_search', 4260, 8510, 17000, 'µs CPU', 'Of a standby for three described walks.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('standby_us_a_read', 2240, 4480, 8970, 'µs CPU', 'Of a standby for another read.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('standby_us_a_watch', 13300, 26600, 53200, 'µs CPU', 'Of a standby to tell a new watcher how a walk stands.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('standby_us_a_connection', 31, 62, 124, 'µs CPU a second', 'Of a standby for the first watcher of a walk: live gateways ask how it stands.', 'bench/plan, commit 76ae1817; half to twice that on other machines', '2026-12-25', true),
('replay_idle_cores', 0.000976, 0.00195, 0.0039, 'cores', 'Of a standby that only replays, while nobody writes.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('replay_us_a_wake', 217, 434, 868, 'µs CPU', 'Of a standby that slept when a transaction came.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('replay_ms_a_mb', 15.5, 31.1, 62.2, 'ms CPU', 'Of each standby to receive and replay a megabyte of WAL.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('redis_idle_cores', 0.0135, 0.0269, 0.0538, 'cores', 'Of six Redis nodes while nobody calls: they watch each other.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('redis_us_a_wake', 195, 391, 781, 'µs CPU', 'Of a Redis node that slept when an operation came.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('redis_us_an_operation', 10, 20, 40, 'µs CPU', 'Of a Redis node for an operation, if it never sleeps.', 'bench/limits, commit cf70083c', '2026-12-18', false),
('redis_bytes_a_walk', 169, 338, 676, 'bytes', 'In Redis for the newest position of a watched walk.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('redis_bytes_a_session', 500, 1500, 3000, 'bytes', 'In Redis for the session of a person and the limits of their calls.', 'estimate: a count takes 136 bytes, each person has some in each class of calls', '2026-12-20', false),
('worker_idle_cores', 0.0113, 0.0225, 0.0451, 'cores', 'Of five workers while nothing is queued.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('worker_ms_a_message', 2.74, 5.48, 11, 'ms CPU', 'Of a worker for a text, call or e-mail.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('bytes_a_position', 112, 225, 449, 'bytes', 'Of a position on disk, with its indexes.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('wal_idle_bytes', 2850, 5700, 11400, 'bytes/s', 'Written to the WAL while nobody calls.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('wal_bytes_a_post', 0, 37.7, 126, 'bytes', 'Written to the WAL for a call with positions.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('wal_bytes_a_position', 206, 412, 823, 'bytes', 'Written to the WAL for each position.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('wal_bytes_a_walk', 14, 28, 55.9, 'bytes/s', 'Written to the WAL for a watched walk: each look at it changes its row.', 'bench/plan, commit 76ae1817; half to twice that on other machines', '2026-12-25', true),
('wal_bytes_a_write', 595, 1190, 2380, 'bytes', 'Written to the WAL for another write.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('wal_bytes_a_message', 5520, 11000, 22100, 'bytes', 'Written to the WAL for a text, call or e-mail about an alert.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('post_ms_alone', 7.46, 14.9, 29.8, 'ms', 'p99 of a call with positions on an idle machine, from the gateway to the answer.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('read_ms_alone', 11.9, 23.7, 47.4, 'ms', 'p99 of another read on an idle machine.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('write_ms_alone', 8.24, 16.5, 32.9, 'ms', 'p99 of another write on an idle machine.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('search_ms_alone', 13.5, 26.9, 53.9, 'ms', 'p99 of a search on an idle machine.', 'bench/plan, commit 9ae7b789; half to twice that on other machines', '2026-12-21', true),
('api_ms_a_sign_in', 15, 25, 40, 'ms CPU', 'Of the API to check a password.', 'Argon2id with the parameters of api/accounts/passwords.py', '2026-12-20', false),
('worker_s_a_report', 0.1, 0.5, 3, 's CPU', 'Of a worker for the report of a walk.', 'assumption', '2026-12-20', false),
('bytes_out_a_call', 500, 1500, 4000, 'bytes', 'Sent to an app for a call, compressed and with headers.', 'answers of the demo city', '2026-12-20', false),
('bytes_out_a_search', 4000, 9000, 20000, 'bytes', 'Sent to an app for a search.', 'answers of the demo city', '2026-12-20', false),
('utilisation', 0.5, 0.6, 0.7, 'of a core', 'How busy a core may be in the busiest hour: beyond it, waiting grows steeply.', 'a queue with random arrivals waits as long as it works at 50 %, and 2.3 times as long at 70 %', '2026-12-20', false)
on conflict (name) do nothing;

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

-- Walks home from work and from going out: a sum of two bells a day, the second one late, and heavy on Friday and Saturday.
-- An assumption until there are walks: core.plan_hours is a table, so put your own hours there.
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
        -- Nights out, by the evening on which they begin: Sunday's first, since its end opens the week.
        + (array[0.5, 0.3, 0.3, 0.4, 0.6, 1.8, 2.0])[1 + (g.week_hour + 12) % 168 / 24]
        * exp(-power((g.week_hour + 12) % 24 - 11.5, 2) / 4.5) as weight
    from generate_series(0, 167) as g (week_hour)
) as h
on conflict (week_hour) do nothing;
