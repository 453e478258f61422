-- migration: pre
-- A program that was stopped is still wanted, and one that has never started has no heartbeat.
-- squawk-ignore-file ban-drop-not-null, ban-drop-constraint, constraint-missing-not-valid
alter table if exists core.programs
add column if not exists is_wanted boolean not null default true,
alter column heard_at drop not null,
add constraint programs_have_a_known_manager check (manager in ('stack', 'ha', 'systemd'));

alter table if exists core.programs drop constraint if exists programs_manager_check;
