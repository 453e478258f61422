create or replace function tasks.confirm_tracker_sos(p_digest bytea, p_alert json) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.confirm_tracker_sos(p_digest, p_alert)
$$;

comment on function tasks.confirm_tracker_sos(bytea, json) is
'Notifies the walker that the SOS from their tracker app has arrived. Call it in a separate transaction from the SOS, so that queuing this message can never delay the alert.';
alter function tasks.confirm_tracker_sos(bytea, json) owner to saferoute_tasks;
grant execute on function tasks.confirm_tracker_sos(bytea, json) to authenticator;
