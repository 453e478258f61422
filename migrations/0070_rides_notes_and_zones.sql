-- migration: pre
-- A watch gets rides, the walker's note and what her contacts were told. Walks and alerts get the phone's time zone.

alter table core.journeys add column if not exists time_zone text;
alter table core.alerts add column if not exists time_zone text;
alter table core.watches add column if not exists is_riding boolean not null default false;
alter table core.watches add column if not exists note text;
alter table core.watches add column if not exists kept_notes text[];
alter table core.watches add column if not exists told text;
