-- Gives the simulator the clock of a throw-away database, and does the workers' job in it.
create schema evening;
grant usage on schema evening to public;

-- The platform reads the time only from these two functions. Replacing them needs a superuser, and affects only this
-- database. They must stay inlinable, because the executor calls the built-in code without looking at the catalogue.
create or replace function pg_catalog.now() returns timestamptz language sql stable parallel safe
return to_timestamp(current_setting('evening.now')::float8);
create or replace function pg_catalog.clock_timestamp() returns timestamptz language sql volatile parallel safe
return to_timestamp(current_setting('evening.now')::float8);

-- Report each transition that is looked up, as a notice.
create function evening.noted(p_next_state text, p_name text) returns text language plpgsql stable as $$
begin
    raise notice 'transition %', p_name;
    return p_next_state;
end
$$;

do $$
declare
    v_kind text;
begin
    foreach v_kind in array '{alert,watch}'::text[] loop
        execute format(
            'alter table core.%1$s_transitions set schema evening; '
            'create view core.%1$s_transitions as select %2$s from evening.%1$s_transitions; '
            'grant select on core.%1$s_transitions to public',
            v_kind,
            (
                select string_agg(case a.attname
                    when 'next_state' then format('evening.noted(next_state, concat_ws('' '', %L, state, event, actor)) as next_state', v_kind)
                    else a.attname::text
                end, ', ' order by a.attnum)
                from pg_attribute as a
                where a.attrelid = format('core.%s_transitions', v_kind)::regclass and a.attnum > 0
            )
        );
    end loop;
end
$$;

-- Run the sweeps that have work, and hand every due message to the provider. Return the messages.
create function evening.work(p_is_provider_up boolean) returns json language plpgsql as $$
declare
    v_id uuid;
    v_claim json;
    v_sent json[] := '{}';
begin
    perform setseed(0); -- The delay of a retry is random.
    if exists (select from core.watches where next_look_at <= now()) then
        perform tasks.sweep_journeys();
        while tasks.sound_alarm() is not null loop
        end loop;
    end if;
    perform tasks.escalate() where exists (select from core.owed_messages where due_at <= now());
    perform core.assign_slots(s) from core.senders as s where core.sender_free_at(s) < now() + interval '1 second';
    -- The order is fixed, so that a story always plays in the same way.
    for v_id in
        select d.delivery_id from core.sendable_deliveries as d inner join core.alerts as a using (alert_id)
        where d.channel not in (select channel from core.senders)
            or d.delivery_id in (select message_id from core.send_slots where starts_at <= now())
        order by d.next_attempt_at, a.raised_at, d.from_name, d.kind desc, d.tier, d.channel, d.address
    loop
        v_claim := tasks.claim_delivery(v_id);
        continue when v_claim is null;
        if p_is_provider_up then
            perform tasks.note_sent((v_claim ->> 'claim_id')::uuid, 'twilio', v_claim ->> 'claim_id', 2);
        else
            perform tasks.note_failed((v_claim ->> 'claim_id')::uuid, 'HTTP 503', 5, false, v_claim ->> 'attempts' <> '1');
        end if;
        v_sent := v_sent || v_claim;
    end loop;
    for v_id in select message_id from core.outbound_messages where status = 'queued' order by created_at, address, channel, user_id loop
        v_claim := tasks.claim_message(v_id);
        continue when v_claim is null;
        if p_is_provider_up then
            perform tasks.note_message_sent((v_claim ->> 'claim_id')::uuid, 'twilio', v_claim ->> 'claim_id');
        else
            perform tasks.note_message_failed((v_claim ->> 'claim_id')::uuid, 'HTTP 503', 5, false, v_claim ->> 'attempts' <> '1');
        end if;
        v_sent := v_sent || v_claim;
    end loop;
    return to_json(v_sent);
end
$$;

create function evening.stranger_calls(p_user_id uuid, p_prefix text) returns json language sql as $$
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select md5(p_prefix || n)::uuid, p_user_id, 'Sam', 'Kim', 'sms', p_prefix || n, 'en', 1, 'accepted'
from generate_series(1, 3) as n;
select core.raise_alert(null, p_user_id, null, 'sos', 1, 1, null, false, false)
$$;

-- Return when the workers next have something to do if nobody acts. The clock jumps there.
create function evening.next_work() returns float8 language plpgsql as $$
begin
    return extract(epoch from least(
        (select min(due_at) from core.owed_messages),
        (select min(next_attempt_at) from core.alert_deliveries where state = 'queued' and next_attempt_at > now()),
        (select min(next_attempt_at) from core.sendable_deliveries),
        (select min(next_attempt_at) from core.outbound_messages where status = 'queued'),
        (
            select min(greatest(w.next_look_at, case
                when w.state = 'alarm' then null
                when w.state = 'late' and w.state_since + w.grace > now() then w.state_since + w.grace
                when w.state = 'overdue' then least(now() + interval '1 minute', w.state_since + w.grace)
                when c.due_at > now() then c.due_at
                else now() + interval '1 minute'
            end))
            from core.watches as w, core.next_concern(w) as c
            where w.ended_at is null and (c.due_at is not null or w.state = 'alarm')
                and (w.state <> 'alarm' or not exists (select from core.shown_open_alerts as a where a.user_id = w.user_id))
        )
    ));
end
$$;

-- Define evening.clear(), which removes everybody. Its statements are static, so that they keep their plans.
do $$
begin
    execute format('create function evening.clear() returns void language plpgsql as %L', (
        select 'begin ' || string_agg(format('delete from %s;', c.oid::regclass), ' ') || ' end'
        from pg_class as c
        where c.relnamespace in ('core'::regnamespace, 'pgmq'::regnamespace) and c.relkind in ('r', 'p') and not c.relispartition
            and exists (
                select from pg_attribute as a
                where a.attrelid = c.oid and a.attname in ('user_id', 'caller_id', 'alert_id', 'delivery_id', 'reply_id', 'msg_id', 'bucket', 'provider')
            )
    ));
end
$$;
