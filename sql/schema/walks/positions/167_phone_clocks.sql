-- Tracker apps cannot correct a phone's clock, and other apps may not. See core.follow_clock.
create table if not exists core.phone_clocks (
    source_id uuid primary key,
    user_id uuid not null,
    correction interval not null,
    lag interval not null,
    steady_since timestamptz not null,
    uploads integer not null,
    heard_at timestamptz not null,
    device_id uuid,
    newest_at timestamptz,
    is_proven boolean not null default false
);
comment on table core.phone_clocks is
'The clocks of phones that are wrong, or may be. A punctual phone has no row, unless it has called for help.';
comment on column core.phone_clocks.source_id is
'The tracker or the walk whose positions have these times, or the device for positions that it sends to alerts.';
comment on column core.phone_clocks.user_id is 'The walker.';
comment on column core.phone_clocks.correction is 'What is added to the phone''s times; zero until its lag is steady.';
comment on column core.phone_clocks.lag is
'How long after its newest position the upload at steady_since arrived. It is negative if the clock is ahead.';
comment on column core.phone_clocks.steady_since is 'When the first of the latest uploads with about that lag arrived.';
comment on column core.phone_clocks.uploads is 'How many uploads in a row have had about that lag.';
comment on column core.phone_clocks.heard_at is 'When the last upload arrived.';
comment on column core.phone_clocks.device_id is
'The tracker, or the core.calling_device of an app. It is null while only grouped uploads have been seen.';
comment on column core.phone_clocks.newest_at is 'The corrected time of the last upload''s newest position.';
comment on column core.phone_clocks.is_proven is
'Whether an alert has shown that the device''s late positions are a queue, by core.is_queue or by a punctual call for '
'help. Such a call gets a row of its own, whose source_id has no meaning.';
create index if not exists phone_clocks_user on core.phone_clocks (user_id);
grant select, insert, update, delete on core.phone_clocks to saferoute_api, saferoute_ingest, saferoute_tasks;
