-- Helpers for people, their alerts and their messages.

-- Return the parameters, template and language of the last message that was queued for an address.
create function tests.sent(p_address text) returns jsonb
language sql volatile security definer
set search_path = core, public
as $$
select m.parameters || jsonb_build_object('template', m.template, 'language', m.language)
from core.outbound_messages as m
where m.address = p_address
order by m.message_id desc
limit 1
$$;

-- Return the token of the link in that message, such as an invitation.
create function tests.sent_token(p_address text) returns text language sql as $$
select split_part(tests.sent(p_address) ->> 'link', '#', 2)
$$;

create function tests.count_sent() returns bigint
language sql volatile security definer
set search_path = core, public
as $$
select count(*) from core.outbound_messages
$$;

-- The people in the tests. Zoë is the walker. Her contacts are Mum (reached by phone, and with an account of her own),
-- Ben (by e-mail) and Joe (by phone).
create function tests.zoe() returns void language sql as $$select tests.authenticate_as('00000000-0000-4000-8000-000000000001')$$;

create function tests.mum() returns void language sql as $$select tests.authenticate_as('00000000-0000-4000-8000-000000000002')$$;

create function tests.name_contacts() returns void
language plpgsql
as $$
declare
    v_addresses text[] := '{+442079460123,ben@mail.example,+442079460125}';
    v_token text;
begin
    for n in 1..3 loop
        perform tests.zoe();
        perform api.add_contact(
            ('00000000-0000-7000-8000-00000000001' || n)::uuid, (array['Mum', 'Ben', 'Joe'])[n],
            case n when 2 then 'email' else 'sms' end, v_addresses[n], 'Zoë'
        );
        v_token := tests.sent_token(v_addresses[n]);
        perform tests.mum();
        perform api.accept_contact(v_token);
        if n = 1 then
            perform api.connect_contact(v_token);
        end if;
    end loop;
end
$$;

-- Give Zoë one contact, who accepts without an account, and raise her SOS. The role is reset afterwards.
create function tests.raise_sos_to(p_name text, p_channel text, p_address text) returns void language sql as $$
select tests.zoe();
select api.add_contact('00000000-0000-7000-8000-000000000011', p_name, p_channel, p_address, 'Zoë');
select tests.call_anonymously();
select api.accept_contact(tests.sent_token(p_address));
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000001', lon => -77.03, lat => 38.9);
reset role;
$$;

-- Simulate that this much time has passed, by moving the times of all alerts and deliveries into the past.
create function tests.pass(p_time interval) returns void language sql security definer set search_path = core, public as $$
update core.alerts set raised_at = raised_at - p_time, due_at = due_at - p_time;
update core.owed_messages set due_at = due_at - p_time;
update core.alert_settings set wrong_code_at = wrong_code_at - p_time;
update core.alert_deliveries set due_at = due_at - p_time, next_attempt_at = next_attempt_at - p_time;
$$;

-- List the deliveries of an alert as "contact channel tier kind state", such as "Mum sms 1 alert queued".
create function tests.deliveries(p_alert_id uuid) returns setof text language sql security definer
set search_path = core, public as $$
select concat_ws(' ', c.name, d.channel, d.tier, d.kind, d.state)
from core.alert_deliveries as d inner join core.contacts as c using (contact_id)
where d.alert_id = p_alert_id
order by d.tier, d.kind, c.name, d.channel
$$;

-- Simulate that workers have sent all due messages.
create function tests.send_due() returns void language sql security definer set search_path = core, public as $$
update core.alert_deliveries as d set state = 'sent', attempts = 1, sent_at = clock_timestamp()
where d.state = 'queued' and d.next_attempt_at <= clock_timestamp()
$$;

create function tests.escalate() returns integer language sql security definer as $$select tasks.escalate()$$;

-- Do the workers' job: send everything that is due. Return the messages as "address template", with phone numbers cut
-- to their last two digits and calls marked. tests.last_message returns the newest claim for an address.
create table tests.claims (number serial, claim json);

create function tests.work() returns text[] language plpgsql security definer set search_path = core, public as $$
declare
    v_before integer := (select coalesce(max(number), 0) from tests.claims);
begin
    perform tasks.escalate();
    insert into tests.claims (claim)
    select c from core.due_deliveries(100) as d, tasks.claim_delivery(d) as c where c is not null;
    insert into tests.claims (claim)
    select c from core.outbound_messages as m, tasks.claim_message(m.message_id) as c
    where m.template <> 'contact_invitation' and c is not null;
    perform
        tasks.note_sent((claim ->> 'claim_id')::uuid, 'test', claim ->> 'claim_id'),
        tasks.note_message_sent((claim ->> 'claim_id')::uuid, 'test', claim ->> 'claim_id')
    from tests.claims where number > v_before;
    return array(
        select concat_ws(
            ' ', regexp_replace(claim ->> 'address', '^\+4420794601|@.*', ''), claim ->> 'template',
            case claim ->> 'channel' when 'voice' then 'call' end
        )
        from tests.claims where number > v_before order by 1
    );
end
$$;

create function tests.last_message(p_address text) returns json language sql security definer as $$
select claim from tests.claims where claim ->> 'address' = p_address order by number desc limit 1
$$;

-- Return the token of the link in the newest message to an address.
create function tests.link(p_address text) returns text language sql as $$select split_part(tests.last_message(p_address) #>> '{parameters,link}', '#', 2)$$;

-- Hand an SMS to the platform, and return the result.
create function tests.reply(p_from text, p_text text, p_id text default null) returns text language sql security definer as $$
select tasks.note_reply('twilio', p_from, p_text, '+15005550006', p_id) ->> 'result'
$$;

-- Give Zoë an account with a phone number that ends in 00.
create function tests.sign_up_zoe() returns void language sql security definer set search_path = core, pg_temp as $$
insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values ('00000000-0000-4000-8000-000000000001', '+442079460100', now(), '$argon2id$', 'en')
$$;

-- List the events in an account's inbox after a sequence number.
create function tests.told(p_user_id uuid, p_seq bigint default 0) returns text[] language sql security definer
set search_path = core, public as $$
select array_agg(e.event order by e.sequence) from core.inbox_entries as e where e.user_id = p_user_id and e.sequence > p_seq
$$;

create function tests.events(p_alert_id uuid) returns text[] language sql security definer set search_path = core, public as $$
select array_agg(e.event order by e.number) from core.alert_events as e where e.alert_id = p_alert_id
$$;

create function tests.open_alerts() returns bigint language sql security definer as $$select count(*) from core.alerts where ended_at is null$$;

create function tests.id(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-0000000004' || lpad(n::text, 2, '0'))::uuid$$;

create function tests.seen_by_ben() returns jsonb language sql as $$select api.alert_by_link(tests.link('ben@mail.example'))::jsonb$$;

create function tests.erase(p_user_id uuid) returns void language plpgsql as $$
begin
    loop
        perform core.erase_user(p_user_id, 3);
        exit when not found;
    end loop;
end
$$;

create function tests.queued(p_queue text) returns bigint language sql security definer set search_path = core, public as $$
select case p_queue
    when 'alarm' then (select count(*) from pgmq.q_alarm) when 'default' then (select count(*) from pgmq.q_default)
end
$$;

create function tests.email_delivery() returns core.alert_deliveries language sql security definer set search_path = core, public as $$
select d.* from core.alert_deliveries as d where d.channel = 'email'
$$;

create function tests.message_to_ben() returns core.outbound_messages language sql security definer set search_path = core, public as $$
select m.* from core.outbound_messages as m where m.address = 'ben@mail.example'
$$;
