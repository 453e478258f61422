create table if not exists ops.thresholds (
    name text primary key,
    amount numeric not null,
    meaning text not null,
    -- A longer time would overflow a timestamp, and then there would be no verdict at all.
    constraint thresholds_are_in_range check (amount between 0 and case
        when name like '%\_percent' then 100
        when name like '%\_days' then 36500
        else 3e9
    end),
    -- These also set how often programs report.
    constraint thresholds_leave_time_to_report check (
        amount >= 1 or name not in ('program_silent_red_s', 'reading_interval_s')
    )
);
comment on table ops.thresholds is 'The limits by which ops.verdict judges health. An upgrade keeps your amounts.';
comment on column ops.thresholds.name is 'The limit. Its last word is the unit, and `s` means seconds.';
comment on column ops.thresholds.amount is 'Its value, which you may change.';
comment on column ops.thresholds.meaning is 'What happens beyond it.';
grant select, update (amount) on ops.thresholds to operator;
grant select on ops.thresholds to saferoute_api, saferoute_tasks;

insert into ops.thresholds (name, amount, meaning) values
('delivery_red_s', 15, 'A message about an alert that is due for longer is red.'),
('dead_letter_yellow_s', 86400, 'A message that was given up is yellow for this long, once its alert is over.'),
('unreached_red_s', 30, 'An alert whose messages have reached no contact for longer is red.'),
('unanswered_red_s', 300, 'An alert that no contact has answered for longer is red. Until then it is yellow.'),
('overdue_receipts_red_alerts', 3, 'It is red if this many unanswered alerts have no receipt of an SMS.'),
('code_yellow_s', 60, 'Any other message, such as a warning or a code, that is due for longer is yellow.'),
('alarm_queue_red_s', 10, 'A task that waits longer in the queue alarm is red.'),
('default_queue_yellow_s', 120, 'A task that waits longer in the queue default is yellow.'),
('bulk_queue_yellow_s', 7200, 'A task that waits longer in the queue bulk is yellow. Nightly work may need an hour.'),
('overdue_work_red_s', 30, 'A check of a walk, or a step of an alert, that is due for longer is red.'),
('lock_red_s', 20, 'A lock that holds up our programs is red once its transaction is older.'),
('lock_wait_s', 1, 'A lock holds up a program that has waited longer for it.'),
('self_test_missing_red_s', 240, 'It is red if no self-test starts for longer.'),
('self_test_red_failures', 2, 'It is red if this many self-tests fail in a row. A restart can cause one failure.'),
('self_test_slow_yellow_s', 5, 'A self-test that takes longer is yellow.'),
('channel_red_recipients', 3, 'A channel is red if its last messages failed for this many recipients.'),
('budget_yellow_percent', 80, 'A budget is yellow from this share. It is red once it is spent.'),
('incident_yellow_s', 86400, 'A reported incident that waits longer for a moderator is yellow.'),
('map_yellow_days', 365, 'An older map is yellow.'),
('crime_data_red_days', 400, 'Crime data that end longer ago are red. Some police publish only once a year.'),
('counter_yellow_percent', 50, 'Transaction ids and sequences are yellow from this share.'),
('counter_red_percent', 90, 'Transaction ids and sequences are red from this share.'),
('counter_yellow_days', 30, 'Transaction ids and sequences that last no longer are yellow.'),
('counter_red_days', 14, 'Transaction ids and sequences that run out sooner are red.'),
('disk_yellow_percent', 80, 'A disk is yellow from this share.'),
('disk_red_percent', 90, 'A disk is red from this share.'),
('disk_yellow_days', 42, 'A disk that will be full sooner is yellow.'),
('disk_red_days', 7, 'A disk that will be full sooner is red.'),
('redis_yellow_percent', 70, 'A Redis node is yellow from this share of its memory limit.'),
('redis_red_percent', 95, 'A Redis node is red from this share of its memory limit.'),
('certificate_yellow_days', 28, 'A certificate that expires sooner is yellow. Renewals are due at 30 days.'),
('certificate_red_days', 14, 'A certificate that expires sooner is red.'),
('reading_interval_s', 300, 'How often each host takes its readings. They are unknown after three times as long.')
on conflict (name) do update set meaning = excluded.meaning;
