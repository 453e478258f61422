insert into ops.thresholds (name, amount, meaning) values
('replica_lag_red_s', 30, 'A replica that shows changes later is red, unless it is allowed to lag.'),
('replica_silent_red_s', 15, 'A connected replica that lacks WAL and has not answered for longer is red.'),
('periods_ahead_red_percent', 50, 'It is red if a smaller share of the coming periods exists.'),
('periods_ahead_yellow_missing', 2, 'It is yellow if this many of the coming periods are missing.'),
('maintenance_missing_red_s', 172800, 'It is red if no maintenance of the partitions succeeds for longer.'),
('maintenance_running_red_s', 21600, 'A maintenance of the partitions that runs for longer is red.'),
('retention_late_yellow_s', 172800, 'A period that outlives its retention for longer is yellow.'),
('default_leaves_yellow_rows', 1000, 'It is yellow if this many rows lie outside the leaves of regions.'),
('quarantine_yellow_rows', 1000, 'It is yellow if this many rows are quarantined within a day.'),
('vacuum_held_yellow_s', 900, 'A transaction that holds back vacuum for longer is yellow.'),
('vacuum_held_red_s', 10800, 'A transaction that holds back vacuum for longer is red.'),
('vacuum_held_yellow_transactions', 100000, 'Whatever holds back vacuum for this many transactions is yellow.'),
('vacuum_held_red_transactions', 1200000, 'Whatever holds back vacuum for this many transactions is red.')
on conflict (name) do update set meaning = excluded.meaning;
