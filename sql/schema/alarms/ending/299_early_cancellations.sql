create table if not exists core.early_cancellations (
    user_id uuid primary key,
    alert_id uuid not null,
    cancelled_at timestamptz not null
);
comment on table core.early_cancellations is 'Each walker''s last cancellation that arrived before its SOS.';
comment on column core.early_cancellations.user_id is 'The walker.';
comment on column core.early_cancellations.alert_id is 'The id that the app gave to the SOS.';
comment on column core.early_cancellations.cancelled_at is 'When the cancellation arrived.';
grant select, insert, update on core.early_cancellations to saferoute_api;

insert into core.user_data (relation, user_column, erase_order, description) values
('core.early_cancellations', 'user_id', 89, 'A call for help that you cancelled before it reached us.')
on conflict (relation) do update set
    user_column = excluded.user_column, erase_order = excluded.erase_order, description = excluded.description;
