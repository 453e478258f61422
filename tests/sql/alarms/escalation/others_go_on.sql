-- A problem with one contact or one alert does not keep the others from being notified.
select plan(9);
-- By default a further SOS joins the walker's open alert (see joined.sql). Disable that, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';
create function pg_temp.alert(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-0000000002' || lpad(n::text, 2, '0'))::uuid$$;

select tests.name_contacts();

-- The walker enters the duress code and then the real cancel code, before any contact has been notified of the duress.
select tests.zoe();
select api.set_alert_settings(cancel_code => '1234', duress_code => '9999');
select api.raise_sos(pg_temp.alert(1));
select tests.send_due();
select tests.zoe();
select api.cancel_sos(pg_temp.alert(1), '9999');
select api.cancel_sos(pg_temp.alert(1), '1234');
select tests.escalate();
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(1)) as d where d like '%cancelled queued' or d like '%live%cancelled sent'$$,
    '{Mum live 0 cancelled sent,Mum sms 0 cancelled queued,Ben email 0 cancelled queued,Joe sms 0 cancelled queued}'::text[],
    'notified contacts get the all-clear even if the duress code came first'
);
reset role;
select is(
    (
        select count(*) from core.due_deliveries(100)
    ), 3::bigint, 'the all-clear messages are due for the workers'
);
select isnt(
    (
        select tasks.claim_delivery(d.delivery_id, interval '10 s') from core.alert_deliveries as d
        where d.alert_id = pg_temp.alert(1) and d.kind = 'cancelled' and d.channel = 'email'
    )::text, null, 'a worker can claim the all-clear'
);

-- A contact's account is deleted while an alert is open.
select tests.zoe();
select api.set_alert_settings(cancel_code => '', current_code => '1234');
select api.raise_sos(pg_temp.alert(2));
select tests.send_due();
select tests.zoe();
select api.raise_sos(pg_temp.alert(3));
reset role;
select tests.erase('00000000-0000-4000-8000-000000000002');
select tests.zoe();
select is(api.cancel_sos(pg_temp.alert(2)) ->> 'state', 'cancelled', 'an alert can be cancelled after a contact''s account was deleted');
select tests.pass('61 seconds');
select lives_ok($$select tests.escalate()$$, 'escalation does not fail on the deleted contact');
select set_eq(
    $$select d from tests.deliveries(pg_temp.alert(2)) as d where d like '%cancelled queued'$$,
    '{Ben email 0 cancelled queued,Joe sms 0 cancelled queued}'::text[], 'the other contacts get the all-clear'
);
select ok(
    'Joe voice 2 alert queued' in (select tests.deliveries(pg_temp.alert(3))), 'another alert still escalates'
);
select tests.zoe();
select is(api.cancel_sos(pg_temp.alert(3)) ->> 'state', 'cancelled', 'the other alert can be cancelled');
select lives_ok($$select tests.escalate()$$, 'escalation does not fail after both alerts are cancelled');
