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
comment on column core.decisions.table_name is 'The table in schema core, or "opt_outs" for a phone number that replied STOP.';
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
    primary key (changed_at, table_name, operation, column_name)
);
comment on table core.manual_changes is 'The statements that deleted or updated rows of core.carried_tables from outside the platform''s functions and commands, and the repairs of tables.';
comment on column core.manual_changes.changed_at is 'When the statement began. A restore to this time is just before it.';
comment on column core.manual_changes.column_name is 'A column whose value an update changed; empty if unknown, or for a deletion.';
