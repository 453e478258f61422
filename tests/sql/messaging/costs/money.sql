-- The cost of messages is counted as the provider bills it: a long SMS is split into parts, and each part is charged.
-- No limit delays the first messages of an alert.
select plan(14);
create function pg_temp.invite(p_number text, p_language text default 'en') returns void language sql as $$
select api.add_contact(gen_random_uuid(), 'Kim', 'sms', p_number, 'Kim', language => p_language)
$$;
create function pg_temp.cost(p_number text) returns numeric language sql security definer as $$
select m.cost from core.outbound_messages as m where m.address = p_number
$$;
-- Sends the due deliveries as a worker would, with three billed parts for each SMS. Returns the channels.
create function pg_temp.work() returns text[] language sql security definer set search_path = core, public as $$
select tasks.escalate();
select coalesce(array_agg(c ->> 'channel' order by c ->> 'channel') filter (
    where tasks.note_sent((c ->> 'claim_id')::uuid, 'test', c ->> 'claim_id', 3)
), '{}')
from core.due_deliveries(100) as d, tasks.claim_delivery(d) as c
where c is not null
$$;

select tests.authenticate_as('00000000-0000-4000-8000-000000000005');
select pg_temp.invite('+351912345678', 'pt');
select is(pg_temp.cost('+351912345678'), 4 * 0.05, 'an invitation in Portuguese is charged as four SMS parts');
select pg_temp.invite('+12025550123');
select is(pg_temp.cost('+12025550123'), 2 * 0.01, 'an invitation in English is charged as two SMS parts');
select pg_temp.invite('+18762345678');
select is(pg_temp.cost('+18762345678'), 2 * 0.44, 'an SMS to Jamaica (+1 876) is not charged at the price for the United States');
select pg_temp.invite('+8801712345678');
select is(pg_temp.cost('+8801712345678'), 2 * 0.44, 'a country without a price is charged the highest price');
reset role;
update core.message_limits set amount = 4
where (channel, scope) = ('sms', 'invitations');
select tests.authenticate_as('00000000-0000-4000-8000-000000000005');
select throws_ok($$select pg_temp.invite('+12025550124')$$, 'SR046', null, 'an invitation is refused once the account has reached its limit of invitations');
select lives_ok($$select tests.name_contacts()$$, 'one account''s invitation limit does not affect other accounts');

reset role;
update core.message_limits set
    amount = 2 * (
        select sum(m.cost) from core.outbound_messages as m
        where m.channel = 'sms'
    )
where (channel, scope) = ('sms', 'spend');
select tests.mum();
select throws_ok($$select pg_temp.invite('+12025550124')$$, 'SR046', null, 'invitations are refused once half of the SMS budget is spent');
reset role;
select is(core.enqueue_message(null, 'sms', '+12025550124', 'sign_up', 'en', '{"code": "123456"}'), 'queued', 'sign-up codes are still sent when invitations have stopped');

update core.message_limits set amount = 0;
update core.site set usual_alerts_a_day = 1;
select tests.zoe();
select api.cancel_sos((api.raise_sos() ->> 'alert_id')::uuid);
select api.raise_sos();
select is(pg_temp.work(), '{email,sms,sms}', 'the first messages of an alert are sent even if every limit is 0');
select tests.pass('61 seconds');
select is(pg_temp.work(), '{}', 'later escalation tiers are delayed for an account with unusually many alerts');
select tests.pass('301 seconds');
select ok(pg_temp.work() @> '{voice}', 'the delayed tiers are sent five minutes later');

reset role;
set local session authorization operator;
select is(
    (
        select concat_ws(' ', d ->> 'messages', d ->> 'alerts_cost')
        from json_array_elements(ops.spending() #> '{texts,days}') as d
        where d ->> 'channel' = 'sms'
    ), '9 0.30', 'the operator sees the cost of alert SMS, calculated from their billed parts'
);
select is(
    (
        select c ->> 'cost' from json_array_elements(ops.spending() #> '{texts,countries}') as c
        where (c ->> 'country', c ->> 'channel') = ('44', 'voice')
    ), '0.10', 'the operator sees the cost of voice calls by country'
);
select alike(
    (
        select c.says[1] from ops.concerns() as c
        where c.concern = 'spending'
    ), 'Accounts with more than 1 alerts in 24 hours: 1.%', 'the operator is warned about an account with unusually many alerts'
);
reset session authorization;
