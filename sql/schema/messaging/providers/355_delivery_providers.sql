create table if not exists core.delivery_providers (
    delivery_id uuid not null references core.alert_deliveries on delete cascade,
    provider text not null,
    has_receipts boolean not null,
    outcome text not null default 'untried' check (outcome in ('untried', 'failed', 'deferred', 'accepted', 'refused')),
    receipt_due_at timestamptz,
    primary key (delivery_id, provider)
);
comment on table core.delivery_providers is 'What each provider did with a message about an alert. A message that has only one provider has no rows.';
comment on column core.delivery_providers.delivery_id is 'The message.';
comment on column core.delivery_providers.provider is 'A provider that serves the message''s address, by its name in the workers'' settings.';
comment on column core.delivery_providers.has_receipts is 'Whether the provider reports deliveries to us.';
comment on column core.delivery_providers.outcome is 'untried, failed (the request failed for now), deferred (the provider accepted the message, and then reported a temporary failure), accepted or refused. After the last two, the provider does not get the message again.';
comment on column core.delivery_providers.receipt_due_at is 'When the next provider gets the message, unless this one has reported its delivery; null if no receipt is awaited.';
create index if not exists delivery_providers_receipt_due on core.delivery_providers (receipt_due_at) where receipt_due_at is not null;

grant select, insert, update, delete on core.delivery_providers to saferoute_tasks;
