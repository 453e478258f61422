create or replace function tasks.claim_reply_look(p_provider text) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_now timestamptz := clock_timestamp();
    -- The ids of messages are UUIDv7 and start with a timestamp, so this bound limits the scan to the last hour.
    v_hour_ago uuid := (lpad(to_hex((extract(epoch from v_now - interval '1 hour') * 1000)::bigint), 12, '0') || repeat('0', 20))::uuid;
    v_is_outage constant boolean := (select upper_inf(t.outage) from core.self_test as t);
    v_since timestamptz;
begin
    insert into core.reply_looks (provider, looked_at, seen_until) values (p_provider, '-infinity', v_now)
    on conflict do nothing;
    update core.reply_looks as l set looked_at = v_now
    where l.provider = p_provider and l.looked_at < v_now - case
        -- The order makes the planner use the index. Under EXISTS, it would expect a table scan to end early.
        when v_is_outage or (
            select true from core.alert_deliveries as d
            where d.delivery_id >= v_hour_ago and d.channel in (select k.channel from core.channels as k where k.takes_replies) and d.attempts > 0
            order by d.delivery_id desc
            limit 1
        ) or (
            select true from core.outbound_messages as m
            where m.message_id >= v_hour_ago and m.channel = 'sms'
                and m.template in (
                    'pre_warning', 'pre_warning_alone', 'arrival_due', 'are_you_home', 'own_alarm_raised'
                )
            order by m.message_id desc
            limit 1
        ) then interval '10 s'
        else interval '10 minutes'
    end
    returning l.seen_until into v_since;
    if not found then
        return null;
    end if;
    -- Start the window two minutes before the end of the previous poll's window, to allow for the provider's clock
    -- skew. End it 20 s ago, because the provider's callback for a newer SMS may still arrive: a callback can take 15
    -- s. In an outage, none will.
    return json_build_object(
        'since', v_since - interval '2 minutes',
        'until', case when v_is_outage then v_now else v_now - interval '20 s' end
    );
end
$$;

comment on function tasks.claim_reply_look(text) is
'Lets one worker claim the next poll of an SMS provider, which finds incoming messages whose callback never reached us. Returns the time window to search as {since, until}, or null if no poll is due. A poll is due every 10 seconds during an outage, and for an hour after a warning by SMS or an SMS or voice call about an alert, and otherwise every 10 minutes.';
alter function tasks.claim_reply_look(text) owner to saferoute_tasks;
grant execute on function tasks.claim_reply_look(text) to worker;
