-- Cost, time and body size limits for individual endpoints. The API looks them up before it calls the endpoint's
-- function.
create table if not exists core.call_costs (
    endpoint text primary key,
    argument text not null,
    measure text not null check (measure in ('value', 'positions')),
    default_size float8 not null check (default_size >= 0),
    largest_size float8 not null check (largest_size > 0),
    exponent float8 not null check (exponent > 0),
    largest_cost integer not null check (largest_cost >= 1),
    timeout_s float8 not null check (timeout_s > 0)
);
comment on table core.call_costs is 'Endpoints whose work grows with the size of an argument. If the caller has no token or API key, the rate limit counts one such call as largest_cost * (size / largest_size) ^ exponent calls, rounded up.';
comment on column core.call_costs.endpoint is 'Name of a function of schema api.';
comment on column core.call_costs.argument is 'The argument that decides how much work the call is.';
comment on column core.call_costs.measure is 'How the argument''s size is measured: by its value, or by the number of positions in a route.';
comment on column core.call_costs.default_size is 'The size if the argument is left out.';
comment on column core.call_costs.largest_size is 'The largest size that the function accepts.';
comment on column core.call_costs.exponent is 'How the work grows: 1 for a length, 2 for an area.';
comment on column core.call_costs.largest_cost is 'How many calls the rate limit counts for one call of largest_size.';
comment on column core.call_costs.timeout_s is 'The timeout, in seconds, of a call that costs at least a quarter of largest_cost. It also applies to callers with a token or API key. The statement_timeout of the role authenticator is still the upper limit.';

create table if not exists core.body_limits (
    endpoint text primary key,
    bytes integer not null check (bytes between 1 and 2097152)
);
comment on table core.body_limits is 'Endpoints that accept a smaller request body than the general 2 MiB.';
comment on column core.body_limits.endpoint is 'Name of a function of schema api.';
comment on column core.body_limits.bytes is 'The maximum body size, compressed or uncompressed. A larger body is rejected with SR030.';
grant select on core.call_costs, core.body_limits to authenticator;

-- These are defaults that a DBA may change. Reinstalling keeps existing rows.
insert into core.call_costs (
    endpoint, argument, measure, default_size, largest_size, exponent, largest_cost, timeout_s
) values
('reachable_safely', 'minutes', 'value', 15, 60, 2, 50, 15),
('route_safety', 'route', 'positions', 0, 5000, 1, 50, 15),
('safest_departure', 'hours', 'value', 6, 12, 1, 6, 15),
('crimes_near', 'radius_m', 'value', 250, 5000, 1, 20, 15)
on conflict (endpoint) do nothing;

-- Allow only small request bodies for these endpoints, because they need no account and some of them have no rate
-- limit.
insert into core.body_limits (endpoint, bytes) values
('accept_contact', 4096),
('acknowledge_by_link', 4096),
('alert_by_link', 4096),
('check_in_by_link', 4096),
('connect_contact', 4096),
('connect_messenger', 4096),
('contact_invitation', 4096),
('decline_contact', 4096),
('disconnect_messenger', 4096),
('record_points_by_link', 4096),
('resolve_by_link', 4096),
('resume_by_link', 4096),
('warning_by_link', 4096),
('withdraw_contact', 4096)
on conflict (endpoint) do nothing;
