-- Providers are settings of the workers, so the workers tell the database what they can send.
create table if not exists core.channel_offers (
    channel text primary key,
    prefixes text[] not null,
    offered_at timestamptz not null default clock_timestamp()
);
comment on table core.channel_offers is 'The addresses for which the workers have a provider, by channel. Workers renew the rows every 30 s, and a row counts for two minutes.';
comment on column core.channel_offers.channel is 'The channel''s name.';
comment on column core.channel_offers.prefixes is 'The beginnings of those addresses, such as +44. The empty string stands for every address, and an empty array for no provider.';
comment on column core.channel_offers.offered_at is 'When a worker last said so.';
grant select on core.channel_offers to saferoute_api, saferoute_auth;
grant select, insert, update on core.channel_offers to saferoute_tasks;
