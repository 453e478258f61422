create or replace function core.add_endpoint(
    p_user_id uuid, p_endpoint_id uuid, p_channel text, p_url text, p_p256dh text, p_auth text,
    p_takes_data boolean default false
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_most constant integer := 10;
    v_url text := case p_channel when 'fcm' then p_url else core.checked_url(p_url, p_channel = 'webhook') end;
    v_secret text := case p_channel when 'webhook' then core.random_token() end;
    v_session_id constant text := core.current_session_id();
    v_is_renewal boolean;
begin
    if p_endpoint_id is null then
        perform core.fail('SR018', 'endpoint_id is missing. Send a new UUID.');
    end if;
    if p_channel = 'web_push' and not coalesce(p_p256dh ~ '^[A-Za-z0-9_-]{87}=?$' and p_auth ~ '^[A-Za-z0-9_-]{22}(==)?$', false) then
        perform core.fail('SR018', 'p256dh and auth must be the keys of a PushSubscription from the browser, in base64url.');
    end if;
    if p_channel = 'fcm' and not coalesce(length(v_url) <= 2000 and v_url collate "C" ~ '^[A-Za-z0-9_:.-]+$', false) then
        perform core.fail('SR018', 'token must be an FCM registration token of at most 2,000 characters.');
    end if;
    perform pg_advisory_xact_lock(hashtextextended('saferoute endpoints of ' || p_user_id, 0));
    -- A device that has signed in again now belongs to its new session.
    update core.notification_endpoints as e set session_id = v_session_id, takes_data = p_takes_data
    where e.user_id = p_user_id and e.endpoint_id = p_endpoint_id and e.channel = p_channel and e.url = v_url;
    if found then
        return core.endpoint_summary(p_endpoint_id);
    end if;
    -- A browser that subscribes again keeps its URL but may send a new endpoint id. A native app sends a renewed FCM
    -- token under its old endpoint id. Both replace their old entry, which is only news if another session does it.
    with replaced as (
        delete from core.notification_endpoints as e
        where e.user_id = p_user_id and (e.url = v_url or e.endpoint_id = p_endpoint_id and e.channel = 'fcm' and p_channel = 'fcm')
        returning e.session_id
    )
    select coalesce(bool_and(r.session_id = v_session_id), false) into v_is_renewal from replaced as r;
    if c_most <= (select count(*) from core.notification_endpoints as e where e.user_id = p_user_id) then
        perform core.fail('SR097');
    end if;
    insert into core.notification_endpoints (
        endpoint_id, user_id, channel, url, p256dh, auth, secret, session_id, takes_data
    )
    values (p_endpoint_id, p_user_id, p_channel, v_url, p_p256dh, p_auth, v_secret, v_session_id, p_takes_data)
    on conflict do nothing;
    if not found then
        perform core.fail('SR018', 'This endpoint_id is already in use. Send a new UUID.');
    end if;
    if not v_is_renewal then
        perform ops.report_access(p_user_id, case p_channel when 'webhook' then 'new_webhook' else 'new_device' end);
    end if;
    return core.endpoint_summary(p_endpoint_id)::jsonb
        || case when v_secret is null then '{}' else jsonb_build_object('secret', v_secret) end;
end
$$;

comment on function core.add_endpoint(uuid, uuid, text, text, text, text, boolean) is
'Registers an endpoint at which a user receives alerts. It is a browser (p_channel web_push), a native app (fcm, with its token as p_url) or a webhook. A webhook''s secret is only returned by the first call. Raises SR097 beyond ten endpoints, and SR098 if the URL is not on the public internet.';
grant execute on function core.add_endpoint(uuid, uuid, text, text, text, text, boolean) to saferoute_api;
