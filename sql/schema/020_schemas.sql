create schema if not exists api;
create schema if not exists auth;
create schema if not exists live;
create schema if not exists tasks;
create schema if not exists core;
create schema if not exists analytics;
create schema if not exists ops;

comment on schema api is 'The functions that apps may call, one per RPC endpoint. They are thin wrappers that access no table directly.';
comment on schema auth is 'The functions that the API server calls for sign-up and sign-in, one for each step. App roles cannot call them.';
comment on schema live is 'The functions that the live gateway calls for many watchers at once. App roles cannot call them.';
comment on schema tasks is 'The functions that workers call, and that the API calls for callbacks from external services. App roles cannot call them.';
comment on schema core is 'Tables and internal functions. App roles have no rights on its tables.';
comment on schema analytics is 'Views for analysts.';
comment on schema ops is 'Views and procedures for DBAs.';

grant usage on schema api to web_anon, authenticated, integrator, authenticator;
grant usage, create on schema api to saferoute_api;
grant usage on schema auth to authenticator;
grant usage, create on schema auth to saferoute_auth;
grant usage on schema live to authenticator;
grant usage, create on schema live to saferoute_live;
grant usage on schema tasks to worker, authenticator;
grant usage, create on schema tasks to saferoute_tasks;
grant usage on schema core to saferoute_api, saferoute_auth, saferoute_live, saferoute_tasks, authenticator, operator;
-- saferoute_ingest needs CREATE on the schema in order to own the function core.record_points_together.
grant usage, create on schema core to saferoute_ingest;
grant usage on schema api to saferoute_ingest;
grant usage on schema analytics to analyst;
grant usage on schema ops to operator, authenticator;

-- Revoke the default right to execute new functions. Each function's file grants EXECUTE to the roles that need it.
alter default privileges revoke execute on functions from public;
alter default privileges for role saferoute_api revoke execute on functions from public;
alter default privileges for role saferoute_auth revoke execute on functions from public;
alter default privileges for role saferoute_live revoke execute on functions from public;
alter default privileges for role saferoute_tasks revoke execute on functions from public;
