-- migration: pre
-- A sweep reads only the head of each kind of waiting message.
alter table if exists core.outbound_messages add column if not exists kind text not null default 'other';
