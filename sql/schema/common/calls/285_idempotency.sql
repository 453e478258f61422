-- Responses to writes that carried an Idempotency-Key are stored for a day, so that a retry does not repeat the write.
create table if not exists core.idempotency_keys (
    caller_id uuid not null,
    idempotency_key text not null,
    endpoint text not null,
    digest bytea not null,
    body text,
    status text,
    headers text,
    created_at timestamptz not null default now(),
    subject_id uuid,
    primary key (caller_id, idempotency_key)
);
comment on table core.idempotency_keys is 'Responses of the last 24 hours to writes with an Idempotency-Key, the caller''s or one that the API has supplied.';
comment on column core.idempotency_keys.caller_id is 'The calling user, API key or link (core.key_owner_claims).';
comment on column core.idempotency_keys.idempotency_key is 'The key as the caller sent it, or one that begins with "supplied " (core.endpoints.needs_key).';
comment on column core.idempotency_keys.endpoint is 'The function of schema api that was called.';
comment on column core.idempotency_keys.digest is 'SHA-256 of the call''s arguments, byte for byte as they were received, or without their codes if they have any and the call succeeded. A call of core.repeat_rules with a supplied key has its core.request_digest. Reusing the key with other arguments is rejected. It is empty once the call''s walk or place has been deleted.';
comment on column core.idempotency_keys.body is 'The response body.';
comment on column core.idempotency_keys.status is 'The HTTP status, if the function set one.';
comment on column core.idempotency_keys.headers is 'The response headers, if the function set any.';
comment on column core.idempotency_keys.created_at is 'When the call was made. For a possible repeat, when it counts as made (core.judge_repeat).';
comment on column core.idempotency_keys.subject_id is 'The walk or saved place that the call named; null if it named none.';
create index if not exists idempotency_keys_created on core.idempotency_keys (created_at);
create index if not exists idempotency_keys_supplied on core.idempotency_keys (caller_id, digest, created_at)
where idempotency_key like 'supplied %';
grant select, insert, update on core.idempotency_keys to authenticator;

insert into core.user_data (relation, user_column, erase_order, erase_with, description) values
(
    'core.idempotency_keys', 'caller_id', 50, null,
    'What your app was answered in the last 24 hours, where it had asked for the same answer to a retry.'
)
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description;
