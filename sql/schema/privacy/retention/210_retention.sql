-- How long personal data is kept. The rules themselves are in retention/991_rules.sql, because they name every table.
create table if not exists core.retention_choice (
    is_only_row boolean primary key default true check (is_only_row),
    archive_days integer check (archive_days between 0 and 36500)
);
comment on table core.retention_choice is 'The operator''s choice about archives of positions, in one row. Change it with `saferoute retention set`.';
comment on column core.retention_choice.archive_days is 'For how many days positions stay in archives after their retention; 0 for no archives. It is null in a migrated installation whose operator has not chosen yet. Archives and the data of rules with needs_choice are then kept without limit.';
insert into core.retention_choice (archive_days) values (0) on conflict do nothing;

create table if not exists core.retentions (
    name text primary key,
    relations regclass[] not null,
    description text not null,
    kept_for interval check (kept_for >= '0'),
    counted text not null,
    due_when text,
    expire_with text,
    is_daily boolean not null default false,
    needs_choice boolean not null default false,
    -- The contacts of an alert must get its all-clear before their addresses are erased.
    constraint alerts_outlast_their_messages check (name <> 'alerts' or kept_for >= '1 day')
);
comment on table core.retentions is 'How long each kind of personal data is kept. ops.expire deletes by these rules, and the manual''s page on retention is generated from them.';
comment on column core.retentions.relations is 'The tables that hold the data; empty if it is outside the database. due_when refers to the first.';
comment on column core.retentions.description is 'The data, in words for a privacy notice.';
comment on column core.retentions.kept_for is 'The retention. If it is null, a rule with needs_choice follows the retention of positions in partman.part_config, and the data of any other rule is kept until the event in "counted".';
comment on column core.retentions.counted is 'The words that follow the retention: from when it is counted, or until when the data is kept.';
comment on column core.retentions.due_when is 'An SQL condition that is true for an expired row t. $1 is ops.believed_now() minus the retention, and $2 is the result of core.days_with_positions. It is null if ops.expire does not delete this data.';
comment on column core.retentions.expire_with is 'The function in schema core that takes an array of expired rows and $1, and runs while their walkers are locked. If it is null, the rows are deleted.';
comment on column core.retentions.is_daily is 'Whether only the daily maintenance applies the rule. Workers apply the others every ten minutes.';
comment on column core.retentions.needs_choice is 'Whether the rule waits for the operator''s choice (core.retention_choice) in a migrated installation.';
