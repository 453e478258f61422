create or replace function core.forget_helpers(p_alert_id uuid) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.alert_deliveries as d set state = 'delivered', acknowledged_at = null
where d.alert_id = p_alert_id and d.state = 'acknowledged'
$$;

comment on function core.forget_helpers(uuid) is
'Takes back the offers of help on an alert''s messages, so that the walker''s app names no helper.';
