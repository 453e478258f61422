create schema if not exists tiles;
comment on schema tiles is 'Vector tile functions, in the form that Martin and pg_tileserv can publish. Their results are public.';
grant usage on schema tiles to authenticator, analyst;
grant usage, create on schema tiles to saferoute_api;

-- Workers read this table every minute to check whether the risk map is out of date.
grant select on core.crime_changes to saferoute_tasks;

insert into core.endpoint_classes (class, is_priority, description) values
('tiles', false, 'Tiles of maps: many small reads, most of which the gateway answers.')
on conflict (class) do update set is_priority = excluded.is_priority, description = excluded.description;

insert into core.endpoints (endpoint, class, is_repeatable) values
('/tiles', 'tiles', false)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;

-- The limit is high because panning a map requests 30 tiles at a time. A DBA may change it, and reinstalling keeps the
-- change.
insert into core.rate_limits (class, subject, amount, window_s, is_hard) values
('tiles', 'ip', 6000, 60, false)
on conflict (class, subject, api_key_id) do nothing;

insert into core.error_codes (code, http_status, message, hint) values
('SR160', 404, 'There is no such map layer.', 'GET /tiles lists the layers.'),
('SR161', 400, 'There is no such tile.', 'Zooms go from 0 to 22; x and y go from 0 to 2^zoom - 1.'),
('SR162', 404, 'This server does not have this version of the map tile yet.', 'Try again in a few seconds.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;
