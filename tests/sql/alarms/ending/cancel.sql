-- Cancelling an SOS: the countdown, the cancel code, and the duress code, which only appears to cancel.
select plan(47);
-- By default a further SOS joins the walker's open alert (see joined.sql). Disable that, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';
create function pg_temp.alert(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-0000000001' || lpad(n::text, 2, '0'))::uuid$$;
-- Strips the ids and times from a response, so that two alerts can be compared.
create function pg_temp.bare(p_answer json) returns jsonb language sql as $$
select p_answer::jsonb - '{alert_id,raised_at,received_at,told_from,ended_at,seq,at}'::text[]
$$;
-- Returns everything that the walker can read about an alert, with ids and times masked.
create function pg_temp.seen(p_alert_id uuid) returns text language sql as $$
select regexp_replace(concat(
    api.alert_status(p_alert_id),
    (select string_agg((m::jsonb - 'seq')::text, ' ' order by (m ->> 'seq')::bigint)
    from json_array_elements(api.alerts_since(0) -> 'alerts') as m where m ->> 'alert_id' = p_alert_id::text)
), '"\d{4}-\d\d-\d\dT[^"]*"|[0-9a-f]{8}-[0-9a-f-]{27}', '?', 'g')
$$;

select tests.name_contacts();
select tests.zoe();
select is(api.my_alert_settings()::jsonb, '{"countdown_s": 0, "has_code": false, "reset_due_at": null}', 'by default there is no countdown and no cancel code');
select throws_ok($$select api.set_alert_settings(countdown_s => 61)$$, 'SR018', null, 'a countdown is a minute at most');
select throws_ok($$select api.set_alert_settings(cancel_code => '12a4')$$, 'SR018', null, 'a cancel code must consist of digits');
select is(api.set_alert_settings(duress_code => '1234') ->> 'code', 'SR018', 'a duress code requires a cancel code');
select throws_ok(
    $$select api.set_alert_settings(cancel_code => '1234', duress_code => '1234')$$, 'SR018', null, 'the duress code must differ from the cancel code'
);

-- Cancelling when no code is set.
select api.raise_sos(pg_temp.alert(1));
select tests.send_due();
select is(api.cancel_sos(pg_temp.alert(1)) ->> 'state', 'cancelled', 'an SOS can be cancelled');
select is(api.cancel_sos(pg_temp.alert(1)) ->> 'state', 'cancelled', 'cancelling an SOS twice succeeds');
select is(api.resolve_alert(pg_temp.alert(1)) ->> 'code', 'SR092', 'a cancelled alert cannot be resolved');
select tests.escalate();
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(1)) as d where d not like '%sent'$$,
    '{Mum sms 0 cancelled queued,Ben email 0 cancelled queued,Joe sms 0 cancelled queued}'::text[],
    'notified contacts get the cancellation, and nobody is called'
);
select is(
    tests.told('00000000-0000-4000-8000-000000000002'), '{raised,cancelled}', 'the contact''s app is notified of the cancellation'
);
select is(tests.told('00000000-0000-4000-8000-000000000001'), '{raised,cancelled}', 'the walker''s other devices are notified of the cancellation');
select tests.mum();
select throws_ok(
    format('select api.acknowledge_alert(%L)', pg_temp.alert(1)), 'SR092', null, 'a cancelled alert cannot be acknowledged'
);
select throws_ok(format('select api.cancel_sos(%L)', pg_temp.alert(1)), 'SR090', null, 'a contact cannot cancel an alert');
select tests.authenticate_as('00000000-0000-4000-8000-000000000003');
select is(api.cancel_sos(pg_temp.alert(1)) ->> 'code', 'SR090', 'a stranger cannot cancel an alert');
select throws_ok(format('select api.resolve_alert(%L)', pg_temp.alert(1)), 'SR090', null, 'a stranger cannot resolve an alert');
select throws_ok(format('select api.acknowledge_alert(%L)', pg_temp.alert(1)), 'SR090', null, 'a stranger cannot acknowledge an alert');

-- The walker is safe and resolves the alert.
select tests.zoe();
select api.raise_sos(pg_temp.alert(2));
select tests.send_due();
select is(api.resolve_alert(pg_temp.alert(2)) ->> 'state', 'resolved', 'the walker can resolve their own alert');
select tests.escalate();
select is(tests.told('00000000-0000-4000-8000-000000000002', 2), '{raised,resolved}', 'contacts are notified that the alert is resolved');

-- The countdown.
select api.set_alert_settings(countdown_s => 10);
select tests.zoe();
select is(api.raise_sos(pg_temp.alert(3)) ->> 'state', 'countdown', 'with a countdown set, a new alert is in the state "countdown"');
select is(tests.told('00000000-0000-4000-8000-000000000002', 4), null, 'a contact''s inbox gets nothing during the countdown');
select tests.escalate();
select is(tests.told('00000000-0000-4000-8000-000000000002', 4), null, 'an escalation sweep notifies nobody during the countdown');
select tests.zoe();
select is(api.cancel_sos(pg_temp.alert(3)) ->> 'state', 'cancelled', 'an SOS can be cancelled during the countdown');
select tests.pass('1 hour');
select tests.escalate();
select is(
    (
        select count(*) from tests.deliveries(pg_temp.alert(3)) as d
        where d not like '% cancelled'
    ), 0::bigint,
    'an SOS cancelled during the countdown sends no message'
);
select is(tests.events(pg_temp.alert(3)), '{raised,cancelled}', 'the ledger records an SOS that was cancelled during the countdown');
select tests.zoe();
select api.raise_sos(pg_temp.alert(4));
select tests.pass('11 seconds');
select tests.escalate();
select is(
    tests.told('00000000-0000-4000-8000-000000000002', 4), '{raised}', 'contacts are notified after the countdown even if the phone has died'
);
select tests.zoe();
select is(api.alert_status(pg_temp.alert(4)) ->> 'state', 'active', 'the alert is active after the countdown');
select api.cancel_sos(pg_temp.alert(4));
select tests.escalate();

-- The cancel code and the duress code.
select api.set_alert_settings(countdown_s => 0, cancel_code => '2580', duress_code => '1470');
select is(api.my_alert_settings()::jsonb, '{"countdown_s": 0, "has_code": true, "reset_due_at": null}', 'the settings do not reveal whether there is a duress code');
select is(
    api.set_alert_settings(cancel_code => '', current_code => '1111') ->> 'code', 'SR093', 'the cancel code cannot be changed if the current code is given wrongly'
);
select is(
    api.set_alert_settings(cancel_code => '9999', current_code => '1470') ->> 'has_code', 'true', 'a change of the cancel code that is authorised with the duress code appears to succeed'
);
select api.set_alert_settings(current_code => '2580');
select is(api.set_alert_settings(countdown_s => 5, current_code => '9999') ->> 'code', 'SR093', 'the real code undoes a change that was made with the duress code');
reset role;
select doesnt_match((select s::text from core.alert_settings as s), '\m2580\M', 'the cancel code is not stored in plain text');

create temporary table answers (code text, answer jsonb, seen text);
grant all on answers to public;
select tests.zoe();
select api.raise_sos(pg_temp.alert(5), message => 'help');
select tests.send_due();
select is(api.cancel_sos(pg_temp.alert(5)) ->> 'code', 'SR093', 'an alert cannot be cancelled without the code');
insert into answers (code, answer) values ('right', pg_temp.bare(api.cancel_sos(pg_temp.alert(5), '2580')));
select api.raise_sos(pg_temp.alert(6), message => 'help');
select tests.send_due();
insert into answers (code, answer) values ('duress', pg_temp.bare(api.cancel_sos(pg_temp.alert(6), '1470')));
select is(min(answer::text), max(answer::text), 'the duress code gets the same response as the cancel code') from answers;
select tests.escalate();
select tests.send_due();
select tests.escalate();
select tests.mum();
select lives_ok(
    format('select api.acknowledge_alert(%L)', pg_temp.alert(6)), 'a contact can acknowledge an alert that was cancelled under duress'
);
select tests.escalate();
select tests.pass('20 minutes');
select tests.escalate();
select tests.zoe();
select is(pg_temp.seen(pg_temp.alert(6)), pg_temp.seen(pg_temp.alert(5)), 'the walker''s view of a duress cancellation is the same as that of a real one');
select is(
    pg_temp.bare(api.cancel_sos(pg_temp.alert(6), '1470')), pg_temp.bare(api.cancel_sos(pg_temp.alert(5), '2580')), 'a repeated cancellation gets the same response under duress'
);
select is(
    api.cancel_sos(pg_temp.alert(6), '3333') ->> 'code', api.cancel_sos(pg_temp.alert(5), '3333') ->> 'code', 'a wrong code gets the same error after a duress cancellation as after a real one'
);
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(6)) as d where d like '%duress%' and d like '% 1 %'$$,
    '{Mum live 1 duress acknowledged,Mum sms 1 duress acknowledged,Mum voice 1 duress acknowledged,Ben email 1 duress sent,Joe sms 1 duress sent,Joe voice 1 duress sent}'::text[],
    'every contact gets a duress message on every channel'
);
select is(
    (
        select array_agg(m ->> 'event') from json_array_elements(api.alerts_since(0) -> 'alerts') as m
        where m ->> 'alert_id' = pg_temp.alert(6)::text
    ), '{raised,cancelled}', 'the walker''s app sees a duress cancellation as an ordinary one'
);
reset role;
create function pg_temp.exported(p_alert_id uuid) returns text language sql as $$
select regexp_replace(
    string_agg(e, e'\n' order by e::jsonb ->> 'queued_at', e::jsonb ->> 'number', e::jsonb ->> 'delivery_id'),
    '"\d{4}-\d\d-\d\dT[^"]*"|[0-9a-f]{8}-[0-9a-f-]{27}', '?', 'g'
)
from unnest('{core.alerts,core.alert_deliveries,core.alert_events}'::regclass []) as t,
    core.export_user_data(t, 'user_id', '00000000-0000-4000-8000-000000000001') as e
where e like '%' || p_alert_id || '%'
$$;
select is(
    coalesce(pg_temp.exported(pg_temp.alert(6)), 'of 6 nothing'), coalesce(pg_temp.exported(pg_temp.alert(5)), 'of 5 nothing'),
    'an export does not reveal a duress cancellation'
);
select tests.zoe();
select is(api.cancel_sos(pg_temp.alert(6), '2580') ->> 'state', 'cancelled', 'the cancel code really ends an alert that was cancelled under duress');
select tests.escalate();
select is(
    tests.told('00000000-0000-4000-8000-000000000002', 6), '{raised,raised,cancelled,duress,cancelled}', 'contacts are notified when a real cancellation follows a cancellation under duress'
);

-- Guessing codes.
select tests.zoe();
select api.raise_sos(pg_temp.alert(7));
select api.cancel_sos(pg_temp.alert(7), '000' || n) from generate_series(1, 5) as n;
select is(api.cancel_sos(pg_temp.alert(7), '2580') ->> 'code', 'SR093', 'after five wrong codes the right code is rejected too');
select is(
    api.set_alert_settings(cancel_code => '', current_code => '2580') ->> 'code', 'SR093',
    'the cancel code cannot be removed while the codes are locked'
);
reset role;
update core.alert_settings set wrong_codes = 0;
select tests.zoe();
select is(
    array(select api.set_alert_settings(countdown_s => 5, current_code => '000' || n) ->> 'code' from generate_series(1, 5) as n),
    array_fill('SR093'::text, '{5}'), 'set_alert_settings refuses wrong codes'
);
select is(api.cancel_sos(pg_temp.alert(7), '2580') ->> 'code', 'SR093', 'wrong codes given to set_alert_settings count towards the limit of five');
reset role;
select is_empty($$select * from ops.verify_alert_chain()$$, 'all hash chains verify');
