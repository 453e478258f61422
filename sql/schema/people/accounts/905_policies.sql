-- Accounts are looked up before anybody is signed in, so these policies cannot filter by user. Instead, only the role
-- saferoute_auth has full access to the tables, and no app can call that role's functions. Other roles are granted only
-- a few columns, as in accounts/926_walker_phone.sql.
alter table core.users enable row level security;
drop policy if exists signing_in on core.users;
create policy signing_in on core.users to saferoute_auth using (true) with check (true);

-- Ending a session removes its devices.
drop policy if exists of_sessions on core.notification_endpoints;
create policy of_sessions on core.notification_endpoints to saferoute_auth using (true);

alter table core.codes enable row level security;
drop policy if exists signing_in on core.codes;
create policy signing_in on core.codes to saferoute_auth using (true) with check (true);
