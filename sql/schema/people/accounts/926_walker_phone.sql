-- A new alert copies the walker's phone number, which contacts see until the alert ends. The safety check lists the
-- walker's own addresses.
grant select (user_id, phone, phone_verified_at, phone_used_at, email, email_verified_at, email_used_at, changed_at)
on core.users to saferoute_api;
drop policy if exists own_phone on core.users;
create policy own_phone on core.users for select to saferoute_api
using (user_id = (select core.current_user_id()));
