insert into ops.thresholds (name, amount, meaning) values
('backup_red_s', 172800, 'It is red if the newest backup is older. Two days allow for one missed night.'),
('backup_verification_red_s', 172800, 'It is red if the backups were not verified for longer.'),
('backup_mirror_red_s', 1800, 'It is red if the copy of the backups on the other machine is older.'),
('backup_examination_unknown_s', 3600, 'The backups are unknown if the platform has not examined them for longer.'),
('backup_wal_yellow_files', 16, 'It is yellow if this many WAL files wait to be archived.'),
('backup_room_yellow_backups', 2, 'It is yellow if fewer full backups fit on their disk, and red if none does.')
on conflict (name) do update set meaning = excluded.meaning;
