-- Accounts and walks that users have deleted themselves. The user stops seeing the data at once, and the rows here
-- track the erasure until the data is also gone from the archives. Data that an alert still needs is hidden at first,
-- and erased later.
create table if not exists core.deleted_accounts (
    id_digest bytea primary key,
    person_id uuid unique,
    addresses text[] not null default '{}',
    walked tstzmultirange not null default '{}',
    deleted_at timestamptz not null default clock_timestamp(),
    emptied_at timestamptz,
    erased_at timestamptz,
    check ((person_id is null) = (erased_at is not null))
);
comment on table core.deleted_accounts is 'The queue of erasures that users have requested. It is not in core.user_data, because a row must remain until the erasure is verified. core.finish_erasure then anonymises the row.';
comment on column core.deleted_accounts.id_digest is 'SHA-256 of the user''s id, used to reject their tokens even after the erasure.';
comment on column core.deleted_accounts.person_id is 'The user to erase; null once the erasure is finished.';
comment on column core.deleted_accounts.addresses is 'The account''s former phone number and e-mail address, kept until the messages to them are deleted.';
comment on column core.deleted_accounts.walked is 'The days on which the user has positions. The archives of these days are searched.';
comment on column core.deleted_accounts.deleted_at is 'When the user deleted the account.';
comment on column core.deleted_accounts.emptied_at is 'When the user''s last row was deleted from the tables.';
comment on column core.deleted_accounts.erased_at is 'When the erasure was also verified for the archives and standbys.';
grant select (id_digest, deleted_at, erased_at) on core.deleted_accounts to saferoute_api, saferoute_auth;

create table if not exists core.removed_journeys (
    journey_id uuid primary key,
    user_id uuid not null,
    walked tstzrange not null,
    removed_at timestamptz not null default clock_timestamp(),
    erased_at timestamptz
);
comment on table core.removed_journeys is 'Walks that their walkers have deleted. A row is kept for 30 days after the walk was erased, so that an app''s delayed retry of its start request cannot create the walk again.';
comment on column core.removed_journeys.journey_id is 'The walk.';
comment on column core.removed_journeys.user_id is 'The walker.';
comment on column core.removed_journeys.walked is 'The UTC days on which the walk had positions; empty if it had none.';
comment on column core.removed_journeys.removed_at is 'When the walker removed the walk.';
comment on column core.removed_journeys.erased_at is 'When the walk was also erased from the archives.';
create index if not exists removed_journeys_user on core.removed_journeys (user_id);
create index if not exists removed_journeys_removed on core.removed_journeys (removed_at);
create index if not exists removed_journeys_erased on core.removed_journeys (erased_at);
grant select, insert on core.removed_journeys to saferoute_api;

-- An export omits erased_at. If the walker was forced to cancel an alert (under duress), the alert secretly stays open
-- and delays the erasure of the walk. A late erased_at would reveal that.
insert into core.user_data (relation, user_column, erase_order, description, secrets) values
('core.removed_journeys', 'user_id', 84, 'Walks that you removed recently.', '{erased_at}')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    description = excluded.description,
    secrets = excluded.secrets;

insert into core.error_codes (code, http_status, message, hint) values
('SR230', 401, 'This account has been deleted.', 'Sign up again to create a new account.'),
('SR231', 409, 'This cannot be deleted while an alert is open.', 'Cancel or resolve the alert first.'),
('SR232', 401, 'This call needs a recent sign-in.', 'Sign in again, and use the new token within five minutes.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;

insert into core.endpoints (endpoint, class, is_repeatable) values
('remove_journey', 'writes', true),
('/auth/me', 'sessions', false),
('/auth/password', 'sign_in', false),
('/auth/account', 'sign_in', false)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;

-- Only saferoute_owner may erase data. These roles need access to schema ops in order to call the functions there that
-- erase on their behalf.
grant usage on schema ops to saferoute_api, saferoute_auth, saferoute_tasks;
