-- Rate limits for each endpoint class and kind of caller.
create table if not exists core.rate_limits (
    class text not null references core.endpoint_classes (class) on delete cascade
    constraint sos_is_never_limited check (class <> 'sos'),
    subject text not null check (subject in ('api_key', 'user', 'ip', 'address')),
    api_key_id uuid references core.api_keys (api_key_id) on delete cascade,
    amount integer not null check (amount between 1 and 1000000),
    window_s integer not null check (window_s between 1 and 86400),
    is_hard boolean not null default false,
    unique nulls not distinct (class, subject, api_key_id),
    constraint only_keys_have_their_own check (api_key_id is null or subject = 'api_key'),
    -- Allow limits per address only for the classes whose requests contain a phone number or e-mail address.
    constraint addresses_of_people check (subject <> 'address' or class in ('sign_in', 'sign_up', 'codes')),
    -- Enforcing a hard limit means storing the time of every request, so its amount must be small.
    constraint hard_limits_are_small check (not is_hard or amount <= 1000)
);
comment on table core.rate_limits is 'Rate limits for each endpoint class. A call is counted against its API key, its user or its IP address: the first of these that the call has and for which the class has a row. A class without rows is not limited. API processes pick up a change within seconds.';
comment on column core.rate_limits.class is 'The endpoint class. It is never "sos", because SOS calls are not rate-limited.';
comment on column core.rate_limits.subject is 'The subject by which calls are counted: api_key, user, ip (the /64 for IPv6), or address (the phone number or e-mail address in the call). An address limit applies in addition to the others.';
comment on column core.rate_limits.api_key_id is 'The key to which this limit applies instead of the default; null for the default of all keys without their own limit.';
comment on column core.rate_limits.amount is 'The number of calls allowed within window_s.';
comment on column core.rate_limits.window_s is 'The length of the window in seconds, at most a day.';
comment on column core.rate_limits.is_hard is 'If true, the limit is exact: no period of window_s seconds ever has more than "amount" calls (moving window). If false, the rate is estimated from the counts of two consecutive fixed windows (sliding-window counter). That is cheaper, but may allow up to twice as many calls around the boundary between the windows.';
create index if not exists rate_limits_api_key on core.rate_limits (api_key_id) where api_key_id is not null;
grant select on core.rate_limits to authenticator;

-- These are defaults that a DBA may change. Reinstalling keeps existing rows.
insert into core.rate_limits (class, subject, amount, window_s, is_hard) values
('reads', 'api_key', 1200, 60, false),
('reads', 'user', 600, 60, false),
('reads', 'ip', 1200, 60, false),
('writes', 'api_key', 300, 60, false),
('writes', 'user', 120, 60, false),
('writes', 'ip', 240, 60, false),
('routes', 'api_key', 300, 60, false),
('routes', 'user', 60, 60, false),
('routes', 'ip', 120, 60, false),
('ingest', 'api_key', 1200, 60, false),
('ingest', 'user', 600, 60, false),
('ingest', 'ip', 1200, 60, false),
('reports', 'api_key', 60, 3600, false),
('reports', 'user', 20, 3600, false),
('reports', 'ip', 60, 3600, false),
('sign_in', 'ip', 120, 60, true),
('sign_in', 'address', 10, 600, true),
('sessions', 'user', 60, 60, false),
('sign_up', 'ip', 30, 3600, true),
('sign_up', 'address', 5, 3600, true),
('codes', 'ip', 60, 3600, true),
('codes', 'address', 10, 3600, true)
on conflict (class, subject, api_key_id) do nothing;
