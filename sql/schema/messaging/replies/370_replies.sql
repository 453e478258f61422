-- SMS replies. Providers report each reply by calling a webhook. Workers also poll the providers, to find replies whose
-- webhook call was missed.
create table if not exists core.taken_replies (
    provider text not null,
    reply_id text not null,
    taken_at timestamptz not null default clock_timestamp(),
    answer jsonb,
    delivery_ids uuid[],
    checksum smallint,
    primary key (provider, reply_id)
);
comment on table core.taken_replies is 'Ids of the SMS replies processed in the last day, so that none is processed twice. Neither the text nor the phone number is stored.';
comment on column core.taken_replies.provider is 'The provider that received the SMS.';
comment on column core.taken_replies.reply_id is 'The provider''s id for the SMS.';
comment on column core.taken_replies.taken_at is 'When the reply was processed.';
comment on column core.taken_replies.answer is 'How we answered, without names and links, so that a repeated callback gets the same answer.';
comment on column core.taken_replies.delivery_ids is 'The messages about alerts that the answer refers to.';
comment on column core.taken_replies.checksum is 'A checksum of the sender and the text, too short to reveal them. A different SMS is processed even if its id is known, because it may be a cry for help.';
create index if not exists taken_replies_old on core.taken_replies (taken_at);

create table if not exists core.reply_looks (
    provider text primary key,
    looked_at timestamptz not null,
    seen_until timestamptz not null
);
comment on table core.reply_looks is 'The progress of polling each provider for SMS replies.';
comment on column core.reply_looks.provider is 'The provider that is polled.';
comment on column core.reply_looks.looked_at is 'When a worker last began to poll.';
comment on column core.reply_looks.seen_until is 'All replies that arrived before this time have been processed.';

grant select, insert, update, delete on core.taken_replies to saferoute_tasks;
grant select, insert, update on core.reply_looks to saferoute_tasks;
