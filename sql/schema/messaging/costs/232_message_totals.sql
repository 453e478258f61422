create table if not exists core.message_totals (
    day date not null,
    channel text not null,
    country text,
    is_alert boolean not null,
    messages bigint not null,
    parts bigint not null,
    cost numeric not null,
    provider text,
    unique nulls not distinct (day, channel, country, is_alert, provider)
);
comment on table core.message_totals is 'The cost of messages on each finished day of the last month, so that the operator''s page need not read them all. No row identifies a person.';
comment on column core.message_totals.day is 'The day (UTC).';
comment on column core.message_totals.channel is 'sms, voice or email.';
comment on column core.message_totals.country is 'The country of the phone numbers.';
comment on column core.message_totals.is_alert is 'Whether the messages were about alerts.';
comment on column core.message_totals.messages is 'The number of messages.';
comment on column core.message_totals.parts is 'The number of their SMS parts.';
comment on column core.message_totals.cost is 'Their cost, in the currency of core.message_costs.';
comment on column core.message_totals.provider is 'The provider that had accepted them when the day was summed.';
