-- The channels on which messages are sent. A new one needs a row here, a sender in worker/channels, and texts.
create table if not exists core.channels (
    channel text primary key,
    address_kind text not null check (address_kind in ('account', 'phone', 'email', 'device', 'url', 'topic', 'chat')),
    is_billed boolean not null,
    takes_replies boolean not null,
    takes_news boolean not null,
    texts_of text not null,
    step text not null,
    connect_url text
);
comment on table core.channels is 'The channels on which messages are sent, and what distinguishes them.';
comment on column core.channels.channel is 'The channel''s name.';
comment on column core.channels.address_kind is 'The address that it needs: an account, a phone number, an e-mail address, or an account''s device or url. A contact connects a topic, which we name, or a chat, which the messenger names (core.contact_messengers).';
comment on column core.channels.is_billed is 'Whether a message costs money. core.message_costs has the prices.';
comment on column core.channels.takes_replies is 'Whether a recipient can answer in words or by a key, unless the provider or the country prevents it.';
comment on column core.channels.takes_news is 'Whether it also carries news that is no alarm, such as the all-clear.';
comment on column core.channels.texts_of is 'The channel whose rows of core.message_templates it uses.';
comment on column core.channels.step is 'The name under which core.escalation_steps lists it.';
comment on column core.channels.connect_url is 'For a topic or chat, the URL that a contact opens, without the secret at its end. The workers set it, and it is null if they have no provider.';

insert into core.channels (channel, address_kind, is_billed, takes_replies, takes_news, texts_of, step) values
('live', 'account', false, false, true, 'web_push', 'live'),
('sms', 'phone', true, true, true, 'sms', 'sms'),
('voice', 'phone', true, true, false, 'voice', 'voice'),
('email', 'email', true, false, true, 'email', 'email'),
('web_push', 'device', false, false, true, 'web_push', 'web_push'),
('fcm', 'device', false, false, true, 'web_push', 'web_push'),
('webhook', 'url', false, false, true, 'web_push', 'webhook'),
('ntfy', 'topic', false, false, true, 'web_push', 'web_push'),
('telegram', 'chat', false, false, true, 'web_push', 'web_push')
on conflict (channel) do update set
    address_kind = excluded.address_kind,
    is_billed = excluded.is_billed,
    takes_replies = excluded.takes_replies,
    takes_news = excluded.takes_news,
    texts_of = excluded.texts_of,
    step = excluded.step;
grant select on core.channels to saferoute_api, saferoute_auth, saferoute_tasks;
grant update (connect_url) on core.channels to saferoute_tasks;
