-- Retention takes nothing from an open alert, and does not show the walker that a hidden one is open.
select plan(13);

create function tests.walk(p_id uuid) returns void language sql as $$
select tests.zoe();
select api.start_journey(p_id, -77.03, 38.9, -77.04, 38.91, started_at => now() - interval '1 hour');
select api.watch_journey(p_id, expected_at => now() + interval '1 hour');
select api.share_journey(p_id);
select api.raise_sos(p_id, p_id, -77.03, 38.9, 'He is following me', raised_at => now() - interval '5 minutes');
select api.end_journey(p_id);
$$;
-- Move the walks and alerts 91 days into the past, and apply every rule.
create function tests.expire() returns void language sql security definer as $$
update core.journeys set started_at = started_at - interval '91 days', ended_at = ended_at - interval '91 days';
update core.alerts set ended_at = ended_at - interval '91 days', shown_ended_at = shown_ended_at - interval '91 days';
select ops.expire(100, name) from core.retentions order by name;
$$;
create function tests.exported(p_id uuid) returns text[] language sql security definer as $$
select coalesce(array_agg(distinct t.relation::text), '{}')
from core.user_tables() as t, core.export_user_data(t.leaf, t.user_column, '00000000-0000-4000-8000-000000000001') as e (line)
where e.line ~ p_id::text
$$;

select tests.sign_up_zoe();
select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(0, '1111', '2222');
select tests.walk('00000000-0000-7000-8000-0000000000a1');
select tests.work();
select tests.expire();
select is(api.alert_status('00000000-0000-7000-8000-0000000000a1') ->> 'message', 'He is following me', 'an open alert does not expire');
select is(json_array_length(api.my_journeys()), 1, 'nor does its walk');

-- Alert a1 is cancelled with the real code, and a2 with the duress code.
select api.cancel_sos('00000000-0000-7000-8000-0000000000a1', '1111');
select tests.walk('00000000-0000-7000-8000-0000000000a2');
select tests.work();
select api.cancel_sos('00000000-0000-7000-8000-0000000000a2', '2222');
select tests.work();
select tests.expire();
select is(api.my_journeys()::text || api.my_alerts()::text, '[][]', 'both walks and both alerts leave the walker''s lists');
select is(tests.exported('00000000-0000-7000-8000-0000000000a1'), '{}', 'the export has nothing of the cancelled alert');
select is(tests.exported('00000000-0000-7000-8000-0000000000a2'), '{}', 'the export has nothing of the hidden alert');
select tests.mum();
select results_eq(
    $$select s ->> 'state', s ->> 'lat', s ->> 'message' from api.alert_status('00000000-0000-7000-8000-0000000000a2') as s$$,
    $$values ('active', '38.9', 'He is following me')$$, 'the contacts still have the hidden alert'
);
reset role;
select results_eq($$select right(journey_id::text, 2) from core.journeys$$, '{a2}'::text[], 'only the walk of the hidden alert is kept');
select is(ops.expire(100, 'walks') + ops.expire(100, 'alerts'), 0, 'what is kept for it is not processed again');
select tests.pass('10 minutes');
select isnt(tests.work(), '{}', 'the hidden alert still escalates');

select tests.pass('25 hours');
select tests.work();
select tests.expire();
select is_empty($$select from core.journeys$$, 'the walk is deleted once the alert has ended');
select is_empty(
    $$select from core.alerts as a, core.alert_deliveries as d, core.alert_events as e
      where num_nonnulls(a.user_id, a.geom, a.message, d.address, d.from_name, d.recipient_id, d.contact_id, e.content) > 0$$,
    'expired alerts name no person and no place'
);
select isnt_empty($$select from core.alert_events$$, 'their ledger stays');
select is_empty($$select * from ops.verify_alert_chain()$$, 'their ledger can still be verified');
