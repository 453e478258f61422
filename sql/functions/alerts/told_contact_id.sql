create or replace function core.told_contact_id(p_alert_id uuid, p_user_id uuid) returns uuid
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select d.contact_id
from core.alert_deliveries as d
where d.alert_id = p_alert_id and d.recipient_id = p_user_id and core.has_consent(p_alert_id, d.contact_id, p_user_id, null)
order by d.queued_at
limit 1
$$;

comment on function core.told_contact_id(uuid, uuid) is
'Returns the contact id under which this account was notified of an alert. Returns null if the account was not notified, or is no longer an accepted contact of the walker.';
revoke all on function core.told_contact_id(uuid, uuid) from public;
grant execute on function core.told_contact_id(uuid, uuid) to saferoute_api;
