create table if not exists core.migrations (
    number integer primary key check (number > 0),
    name text not null,
    checksum text not null,
    began_at timestamptz not null default clock_timestamp(),
    finished_at timestamptz
);
comment on table core.migrations is 'The migrations applied to this database. A fresh installation records all existing migrations with the time of installation.';
comment on column core.migrations.checksum is 'SHA-256 of the file as it was applied.';
comment on column core.migrations.finished_at is 'When the migration finished; null while it runs. It also stays null if a non-transactional migration was interrupted, and that migration is then run again.';

create table if not exists core.installed_files (
    path text primary key,
    digest text not null,
    makes text[] not null,
    installed_at timestamptz not null default now()
);
comment on table core.installed_files is 'The versions of the files in sql/ that are installed in this database. `saferoute migrate` reruns the files that have changed.';
comment on column core.installed_files.path is 'The file''s path, relative to sql/.';
comment on column core.installed_files.digest is 'SHA-256 of the file as it was run.';
comment on column core.installed_files.makes is 'The functions, views, policies and triggers that the file defines. An object that no file defines any more is dropped.';
