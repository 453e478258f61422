create or replace function core.append_alert_event(
    p_alert_id uuid, p_event text, p_delivery_id uuid default null, p_content jsonb default '{}'
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_id uuid;
    v_last core.alert_chains;
    v_at timestamptz;
    v_salt bytea := uuid_send(gen_random_uuid());
    v_content_digest bytea := sha256(v_salt || convert_to(p_content::text, 'UTF8'));
    v_digest bytea;
begin
    select a.user_id into strict v_user_id from core.alerts as a where a.alert_id = p_alert_id;
    select c.* into strict v_last from core.alert_chains as c where c.alert_id = p_alert_id for no key update;
    v_at := clock_timestamp();
    v_digest := core.event_digest(v_last.digest, v_last.number + 1, p_event, v_at, p_delivery_id, v_content_digest);
    update core.alert_chains as c set number = v_last.number + 1, digest = v_digest where c.alert_id = p_alert_id;
    insert into core.alert_events (
        alert_id, number, event, at, delivery_id, user_id, salt, content, content_digest, previous_digest, digest
    ) values (
        p_alert_id, v_last.number + 1, p_event, v_at, p_delivery_id, v_user_id,
        -- Store no new content about a user who has been erased in the meantime.
        case when v_user_id is not null then v_salt end, case when v_user_id is not null then p_content end,
        v_content_digest, v_last.digest, v_digest
    );
end
$$;

comment on function core.append_alert_event(uuid, text, uuid, jsonb) is
'Appends an event to an alert''s ledger. The caller must hold the walker''s lock, in any mode (core.lock_walker). p_content must refer to contacts and deliveries by id, never by address or account, because it remains after a contact is erased.';
grant execute on function core.append_alert_event(uuid, text, uuid, jsonb) to saferoute_api, saferoute_tasks;
