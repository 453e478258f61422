-- The registry of personal data, and the receipts of erasures. A table needs a row of its own in
-- core.user_data only if the defaults of retention/991_rules.sql do not suit it. A test finds tables that have none.
create table if not exists core.user_data (
    relation regclass primary key,
    user_column text not null,
    erase_order integer not null unique,
    erase_with text,
    description text not null,
    secrets text[] not null default '{}',
    shown_as text
);
comment on table core.user_data is 'All tables that hold personal data. Erasure and export process the tables listed here.';
comment on column core.user_data.user_column is 'The uuid column that identifies the user who owns a row.';
comment on column core.user_data.erase_order is 'The order of erasure, lowest first. Rows that are needed to find others (as a journey is for its points) are erased after them. A DBA''s own tables have negative numbers (ops.register_user_data).';
comment on column core.user_data.erase_with is 'The function in schema core that erases up to p_limit rows of p_user_id and returns (leaf, removed). If it is null, rows are deleted by the user column, which is indexed.';
comment on column core.user_data.secrets is 'Columns that are omitted from exports, because anyone who found the file could misuse them.';
comment on column core.user_data.shown_as is 'The name of a view in schema core that an export reads instead of the table; null to read the table itself. The view has the same columns, but hides what an attacker must not learn by forcing the user to export their data.';
comment on column core.user_data.description is 'A description of the data, written for the user who receives an export.';

insert into core.user_data (relation, user_column, erase_order, erase_with, description) values
('core.journey_points', 'user_id', 10, 'erase_points', 'Positions that your phone sent while you walked.'),
('core.point_quarantine', 'user_id', 20, null, 'Positions that could not be stored with your walks, as they were sent, and why.'),
('core.journeys', 'user_id', 90, null, 'Your walks: where and when each began and ended.')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description;

create table if not exists core.erasures (
    erasure_id uuid primary key default gen_random_uuid(),
    user_digest text not null,
    began_at timestamptz not null default clock_timestamp(),
    finished_at timestamptz,
    removed jsonb not null,
    archives jsonb not null default '{}',
    lsn pg_lsn,
    proof jsonb,
    digest text,
    check ((finished_at is null) = (digest is null))
);
comment on table core.erasures is 'Receipts of erasures. A receipt stays open until the erasure is verified everywhere, and running the erasure again continues it.';
comment on column core.erasures.user_digest is 'SHA-256 of the user id as text (lower case, with hyphens), in hexadecimal. The id itself is not stored.';
comment on column core.erasures.removed is 'The number of rows erased, by table.';
comment on column core.erasures.archives is 'The progress for each archive file that could contain the user''s rows, keyed by file name. Each entry has the archive''s period, the number of rows erased, and the result: "pending", "not in it" (the archive has no rows of the user), "rewriting", "rewritten", "superseded" or "out of reach" (the file could not be read).';
comment on column core.erasures.lsn is 'The WAL position of the erasure. A replica that has replayed it has no data of the user left.';
comment on column core.erasures.proof is 'Evidence that the erasure is complete. For the primary and each replica that was queried, it is the number of the user''s rows found afterwards, which is 0. For each other replica, it is the WAL position that the replica has replayed.';
comment on column core.erasures.digest is 'SHA-256 of the receipt, in hexadecimal, against which a copy can be checked.';
create unique index if not exists erasures_open on core.erasures (user_digest) where finished_at is null;
create index if not exists erasures_user on core.erasures (user_digest);
-- This index lets an erasure find a user's quarantined points.
create index if not exists point_quarantine_user on core.point_quarantine (user_id);
