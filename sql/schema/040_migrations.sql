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

create table if not exists core.installed_objects (
    name text primary key,
    parent text,
    digests text[] not null,
    major integer
);
comment on table core.installed_objects is 'The schema as it was installed, with which `saferoute check` compares the database. Delete a row to accept a deliberate change.';
comment on column core.installed_objects.name is 'The object''s kind and name, such as "column core.contacts.address".';
comment on column core.installed_objects.parent is 'The name of the table or column that it belongs to, if any.';
comment on column core.installed_objects.digests is 'SHA-256 of its definition, one for each overload. Empty if the object was already missing when the record began.';
comment on column core.installed_objects.major is 'The major version of PostgreSQL that printed the definition; null if every version prints the same.';
