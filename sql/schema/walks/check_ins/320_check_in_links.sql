-- The warnings sent to a walker contain a link with which the walker can check in without signing in.
create table if not exists core.check_in_links (
    digest bytea primary key check (length(digest) = 32),
    user_id uuid not null,
    journey_id uuid not null,
    made_at timestamptz not null default clock_timestamp(),
    expires_at timestamptz not null,
    question text default 'ok'
);
comment on table core.check_in_links is 'Check-in links in warnings to walkers. While a link is valid, the walker can also check in by replying to the warning from their own phone number.';
comment on column core.check_in_links.digest is 'SHA-256 of the link''s token, which has 256 random bits.';
comment on column core.check_in_links.user_id is 'The walker.';
comment on column core.check_in_links.journey_id is 'The watched walk.';
comment on column core.check_in_links.made_at is 'When the warning was queued.';
comment on column core.check_in_links.expires_at is 'When the link expires, half an hour after the warning''s deadline, or twelve hours after an alarm or a call for help by the link.';
comment on column core.check_in_links.question is
'What the message with this link asks (core.question_kinds); null if it asks nothing new.';
create index if not exists check_in_links_user on core.check_in_links (user_id);
create index if not exists check_in_links_expired on core.check_in_links (expires_at);
grant select, update (expires_at) on core.check_in_links to saferoute_api;
grant select, insert on core.check_in_links to saferoute_tasks;
-- Workers need these columns to send warnings to the walker's own phone number and e-mail address.
grant select (user_id, phone, email, language) on core.users to saferoute_tasks;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets) values
('core.check_in_links', 'user_id', 58, null, 'Links in the warnings that you were sent during a walk.', '{digest}')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets;

insert into core.endpoints (endpoint, class, is_repeatable, code_arguments) values
('check_in_by_link', 'sos', true, '{code}'),
('warning_by_link', 'sos', false, '{}'),
('record_points_by_link', 'ingest', true, '{}')
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable, code_arguments = excluded.code_arguments;
