-- migration: pre
alter table if exists core.last_backup
add column if not exists timeline integer,
add column if not exists failure text,
add column if not exists examined_at timestamptz,
add column if not exists state text not null default 'green',
add column if not exists problems text;
