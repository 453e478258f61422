-- The key includes the transaction, so two writers never wait for each other here.
create table if not exists core.live_changes (
    xact_id xid8 not null default pg_current_xact_id(),
    id_suffix text collate "C" not null,
    changed_at timestamptz not null default now(),
    deleted_xact_id xid8,
    primary key (xact_id, id_suffix)
);
comment on table core.live_changes is 'The walks and inboxes that have lately changed. Live gateways poll this table instead of every walk.';
comment on column core.live_changes.xact_id is 'The transaction that made the change.';
comment on column core.live_changes.id_suffix is 'The last eight digits of the id of the walk or user, so that an erasure leaves no id here. If two ids share them, a gateway merely reads both.';
comment on column core.live_changes.changed_at is 'When the transaction began.';
comment on column core.live_changes.deleted_xact_id is 'If the transaction deleted rows of this table, their newest xact_id. id_suffix is then empty.';
grant select, insert, update on core.live_changes to saferoute_live;
