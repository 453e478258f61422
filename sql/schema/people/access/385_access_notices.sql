-- Notices that tell the owner of an account who has gained access to it, and the links that undo a change.
create table if not exists core.access_notices (
    notice_id uuid primary key,
    user_id uuid not null,
    event text not null,
    address text not null,
    happened_at timestamptz not null,
    due_at timestamptz not null,
    sent_at timestamptz,
    main_address text,
    earlier_phone text,
    earlier_phone_at timestamptz,
    earlier_email text,
    earlier_email_at timestamptz,
    digest bytea unique check (length(digest) = 32),
    undone_at timestamptz
);
comment on table core.access_notices is 'Notices to an account''s own addresses about new access. A notice that a sending limit rejects waits here, so an intruder cannot suppress it by using up the limit.';
comment on column core.access_notices.notice_id is 'UUIDv7.';
comment on column core.access_notices.user_id is 'The account.';
comment on column core.access_notices.event is 'What happened. It is also the name of the message template.';
comment on column core.access_notices.address is 'The recipient: a phone number or e-mail address that the account has, or had until this change.';
comment on column core.access_notices.happened_at is 'When the event happened. Further events of the same kind are merged into a notice that has not been sent yet.';
comment on column core.access_notices.due_at is 'The earliest time at which the notice is sent.';
comment on column core.access_notices.sent_at is 'When the message was queued; null until then. Its link is valid for seven days from this time.';
comment on column core.access_notices.main_address is 'The account''s main address before the change (see core.account_addresses); null if the event cannot be undone.';
comment on column core.access_notices.earlier_phone is 'The phone number before the change.';
comment on column core.access_notices.earlier_phone_at is 'When earlier_phone was verified.';
comment on column core.access_notices.earlier_email is 'The e-mail address before the change.';
comment on column core.access_notices.earlier_email_at is 'When earlier_email was verified.';
comment on column core.access_notices.digest is 'SHA-256 of the token in the undo link, which has 256 random bits; null without such a link.';
comment on column core.access_notices.undone_at is 'When the link was used.';
create unique index if not exists access_notices_waiting on core.access_notices (user_id, address, event) where sent_at is null;
create index if not exists access_notices_user on core.access_notices (user_id);
create index if not exists access_notices_sent on core.access_notices (sent_at);
grant select, update, delete on core.access_notices to saferoute_auth;

alter table core.access_notices enable row level security;
drop policy if exists signing_in on core.access_notices;
create policy signing_in on core.access_notices to saferoute_auth using (true);

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets) values
('core.access_notices', 'user_id', 29, null, 'Notices of the last seven days about access to your account.', '{digest}')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets;

insert into core.endpoints (endpoint, class, is_repeatable) values
('/auth/access', 'sign_in', false),
('/auth/address', 'sign_in', false),
('/auth/undo', 'sign_in', false),
('/auth/undo-preview', 'sign_in', false),
('start_code_reset', 'writes', true),
('stop_code_reset', 'writes', true)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;

insert into core.error_codes (code, http_status, message, hint) values
('SR240', 404, 'This link is no longer valid.', 'A link works once, for seven days. Sign in or reset your password, and run the safety check.'),
('SR241', 409, 'The only address of an account cannot be removed.', 'Add another phone number or e-mail address first.'),
('SR242', 404, 'Your account does not have this address.', 'Send a phone number or e-mail address of your account.'),
('SR243', 409, 'The codes cannot be reset while an alert is open.', 'Ask a contact or the operator to close the alert, or wait until it lapses after 24 hours.')
on conflict (code) do update set http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;
