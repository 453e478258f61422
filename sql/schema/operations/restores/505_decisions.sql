-- A restore replays what people did. It must not infer that from the rows of a damaged database.
create table if not exists core.decisions (
    table_name text,
    row_key jsonb,
    user_id uuid,
    action text not null check (action in ('add', 'change', 'remove', 'keep_only')),
    fields jsonb not null default '{}',
    decided_at timestamptz not null default clock_timestamp(),
    primary key (table_name, row_key)
);
comment on table core.decisions is 'What the platform''s functions have lately done to each row of core.carried_tables. Only the newest value of a field is kept, and nothing but the key of a removed row.';
comment on column core.decisions.table_name is 'The table in schema core, "opt_outs" for a phone number that replied STOP, or "late_answers" for ops.record_late_answer.';
comment on column core.decisions.row_key is 'The row''s primary key. For "keep_only", the columns that narrow it to some rows.';
comment on column core.decisions.user_id is 'The owner of the row, if it has one.';
comment on column core.decisions.decided_at is 'When the row last changed.';
comment on column core.decisions.action is '"add" has all fields, and "change" only some. "keep_only" lists the keys that a table had when this record began, because earlier removals left no trace.';
comment on column core.decisions.fields is 'For each column, a pair of the time at which it was set and its value.';
create index if not exists decisions_user on core.decisions (user_id);
create index if not exists decisions_time on core.decisions (decided_at);

alter table core.decisions enable row level security;
drop policy if exists every_row on core.decisions;
create policy every_row on core.decisions to saferoute_owner using (true);

create or replace view core.shown_decisions as
select d.* from core.decisions as d
where d.table_name in ('users', 'contacts', 'saved_places');
comment on view core.shown_decisions is 'What a data export shows of core.decisions. Other rows have secrets in their keys, or could reveal a hidden alert.';

insert into core.user_data (relation, user_column, erase_order, description, secrets, shown_as) values
('core.decisions', 'user_id', 99, 'When your account, contacts and places last changed, kept so that a restore cannot undo it.', '{fields}', 'shown_decisions')
on conflict (relation) do update set description = excluded.description, secrets = excluded.secrets, shown_as = excluded.shown_as;

create table if not exists core.manual_changes (
    changed_at timestamptz default statement_timestamp(),
    table_name text,
    operation text,
    column_name text default '',
    has_keys boolean not null default false,
    is_migration boolean not null default false,
    primary key (changed_at, table_name, operation, column_name)
);
comment on table core.manual_changes is 'The statements that deleted or updated rows of core.carried_tables by hand or in a migration, and the repairs of tables.';
comment on column core.manual_changes.changed_at is 'When the statement began. A restore to this time is just before it.';
comment on column core.manual_changes.column_name is 'A column whose value an update changed; empty if unknown, or for a deletion.';
comment on column core.manual_changes.has_keys is 'Whether the statement''s rows were noted in core.manual_rows.';
comment on column core.manual_changes.is_migration is 'Whether `saferoute migrate` ran the statement.';

create table if not exists core.manual_rows (
    table_name text,
    row_key jsonb,
    noted_at timestamptz,
    user_id uuid,
    operation text not null check (operation in ('insert', 'update', 'delete')),
    fields jsonb,
    migration text,
    deleted_row jsonb,
    primary key (table_name, row_key, noted_at)
);
comment on table core.manual_rows is 'The rows that the statements of core.manual_changes touched, until they are repaired.';
comment on column core.manual_rows.table_name is 'The table in schema core.';
comment on column core.manual_rows.row_key is 'The row''s primary key.';
comment on column core.manual_rows.noted_at is 'When the statement ended. All its rows have the same time.';
comment on column core.manual_rows.user_id is 'The owner of the row, if it has one.';
comment on column core.manual_rows.operation is 'An update of the key counts as a "delete" and an "insert".';
comment on column core.manual_rows.fields is 'For each updated column, a pair of its old and new value, or null if a backup and core.decisions give the right one.';
comment on column core.manual_rows.migration is 'The checksum of the migration that made the change, if one did.';
comment on column core.manual_rows.deleted_row is 'The whole row, if it was an open alert, watch or walk. Those change too often for a backup to have them right.';
create index if not exists manual_rows_user on core.manual_rows (user_id);
create index if not exists manual_rows_time on core.manual_rows (noted_at);

alter table core.manual_rows enable row level security;
drop policy if exists every_row on core.manual_rows;
create policy every_row on core.manual_rows to saferoute_owner using (true);

create or replace view core.shown_manual_rows as
select m.* from core.manual_rows as m
where m.table_name in ('users', 'contacts', 'saved_places');
comment on view core.shown_manual_rows is 'What a data export shows of core.manual_rows, for the reasons of core.shown_decisions.';

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets, shown_as) values (
    'core.manual_rows', 'user_id', 28, 'erase_manual_rows',
    'When an operator changed your account, contacts or places by hand.', '{fields,deleted_row}', 'shown_manual_rows'
)
on conflict (relation) do update set
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets,
    shown_as = excluded.shown_as;
