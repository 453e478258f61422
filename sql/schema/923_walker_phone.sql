-- A contact who is viewing an alert may read the walker's phone number, until the alert ends.
grant select (user_id, phone) on core.users to saferoute_api;

drop policy if exists in_open_alert on core.users;
create policy in_open_alert on core.users for select to saferoute_api
using (user_id = (
    select a.user_id from core.alerts as a
    where a.alert_id = (select core.opened_alert_id()) and a.ended_at is null
));
