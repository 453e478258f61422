create or replace function core.enqueue_message(
    p_user_id uuid,
    p_channel text,
    p_address text,
    p_template text,
    p_language text,
    p_parameters jsonb,
    p_purpose text default 'codes',
    p_endpoint_id uuid default null
) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_message core.outbound_messages;
    v_limit record;
    v_now timestamptz;
begin
    v_message.message_id := core.uuid_v7();
    v_message.user_id := p_user_id;
    v_message.channel := p_channel;
    v_message.address := p_address;
    v_message.parameters := p_parameters;
    v_message.country := case when p_channel in (select k.channel from core.channels as k where k.address_kind = 'phone') then core.message_country(p_address) end;
    v_message.prefix := core.message_prefix(p_channel, p_address);
    v_message.parts := core.message_parts(p_channel, p_template, p_language, p_parameters);
    v_message.cost := v_message.parts * core.message_price(p_channel, v_message.country);
    if p_purpose <> 'warnings' then
        perform core.lock_messages();
    end if;
    v_now := clock_timestamp();
    for v_limit in select * from core.limits_of_message(v_message, p_purpose) loop
        if v_limit.amount = 0 or v_limit.counted + (
            select coalesce(sum(n.amount), 0) from core.message_counts as n
            where n.channel = p_channel and n.scope = v_limit.scope and n.subject = v_limit.subject
                and n.period = v_limit.period and n.expires_at > v_now
        ) > v_limit.amount then
            return v_limit.scope;
        end if;
    end loop;
    insert into core.message_counts as n (channel, scope, subject, period, bucket, amount, expires_at)
    select p_channel, l.scope, l.subject, l.period, b.bucket, l.counted, b.bucket + l.period * 13 / 12
    from core.limits_of_message(v_message, p_purpose) as l
    cross join lateral date_bin(l.period / 12, v_now, 'epoch') as b (bucket)
    on conflict (channel, scope, subject, period, bucket) do update set amount = n.amount + excluded.amount;
    insert into core.outbound_messages (
        message_id, user_id, channel, address, country, prefix, template, language, parameters, parts, cost, not_after,
        endpoint_id, kind
    ) values (
        v_message.message_id, p_user_id, p_channel, p_address, v_message.country, v_message.prefix, p_template, p_language,
        p_parameters, v_message.parts, v_message.cost,
        coalesce((p_parameters ->> 'expires_at')::timestamptz, v_now + interval '1 day'), p_endpoint_id,
        core.message_kind(p_template, p_parameters)
    );
    perform core.wake_for_message(v_message);
    return 'queued';
end
$$;
comment on function core.enqueue_message(uuid, text, text, text, text, jsonb, text, uuid) is
'Stores a message and wakes a worker for it, unless a limit of core.limits_of_message rejects it. p_address is a phone number (E.164), an e-mail address in lower case, or the address of the push endpoint p_endpoint_id. Returns queued, or the scope of the limit that was reached. A rejected message is not counted. p_parameters fills the template. The message expires at the `expires_at` in p_parameters, or else after a day. Except for warnings, it takes a global lock until the commit, so call it last in a transaction.';
grant execute on function core.enqueue_message(uuid, text, text, text, text, jsonb, text, uuid) to saferoute_api, saferoute_auth, saferoute_tasks;
