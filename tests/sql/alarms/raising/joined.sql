-- Repeated presses of SOS join into one alert.
select plan(38);
create function pg_temp.alerts() returns bigint language sql security definer as $$select count(*) from core.alerts$$;
-- Sends the due deliveries as a worker would. Returns Joe's messages as "channel template latitude".
create function pg_temp.work() returns text[] language plpgsql security definer set search_path = core, public as $$
declare
    v_claim json;
    v_sent text[] := '{}';
begin
    perform tasks.escalate();
    for v_claim in select tasks.claim_delivery(d) from core.due_deliveries(100) as d loop
        perform tasks.note_sent((v_claim ->> 'claim_id')::uuid, 'test', v_claim ->> 'claim_id');
        if v_claim ->> 'address' = '+442079460125' then
            v_sent := v_sent || concat_ws(' ', v_claim ->> 'channel', v_claim ->> 'template', v_claim #>> '{parameters,lat}');
        end if;
    end loop;
    return array(select s from unnest(v_sent) as s order by s);
end
$$;

select tests.name_contacts();
select tests.zoe();
select api.start_journey(tests.id(99), -77.03, 38.9);
select is(
    api.raise_sos(tests.id(1), lon => -77.03, lat => 38.901, message => 'first') ->> 'journey_id', tests.id(99)::text,
    'an SOS without journey_id is attached to the walker''s current walk'
);
select is(pg_temp.work(), '{sms alert_sos 38.901}', 'the first press is sent to the contacts at once');
select api.raise_sos(tests.id(n), lon => -77.03, lat => 38.9 + n / 1000.0, message => 'press ' || n) from generate_series(2, 12) as n;
select is(pg_temp.alerts(), 1::bigint, 'twelve presses of SOS create only one alert');
select is(pg_temp.work(), '{}', 'further presses send nothing in the first minute');
select results_eq(
    $$select s ->> 'alert_id', s ->> 'joined_alert_id', s ->> 'lat', s ->> 'message', s ->> 'told'
    from api.alert_status(tests.id(5)) as s$$,
    $$values (tests.id(5)::text, tests.id(1)::text, '38.912', 'press 12', '3')$$,
    'the id of any joined SOS returns the alert, with the newest position and message'
);
select is(api.raise_sos(tests.id(5), lon => 1, lat => 1) ->> 'lat', '38.912', 'a retried SOS changes nothing');
select is(
    api.raise_sos(tests.id(13), lon => 1, lat => 1, message => 'old', raised_at => now() - interval '1 hour')::jsonb
    @> '{"lat": 38.912, "message": "press 12"}', true, 'an older SOS that arrives late does not replace the position or message'
);
select is(api.raise_sos() ->> 'alert_id', tests.id(1)::text, 'an SOS without an id gets the id of the open alert');
select tests.pass('61 seconds');
select is(
    pg_temp.work(), '{sms called_again 38.912,voice alert_sos 38.912}',
    'a minute later the contact gets one SMS about the further presses, and the second tier''s call is on time'
);
select is(tests.told('00000000-0000-4000-8000-000000000002'), '{raised,updated}', 'the contact''s inbox gets one update for all further presses');
select tests.mum();
select is(api.alerts_since() #>> '{alerts,0,journey_id}', tests.id(99)::text, 'a contact''s inbox entry has the id of the walk to follow');
select is(api.alert_status(tests.id(7)) ->> 'journey_id', tests.id(99)::text, 'alert_status gives a contact the walk to follow');
select is(api.acknowledge_alert(tests.id(7)) ->> 'state', 'acknowledged', 'the id of any joined SOS acknowledges the alert');
select is(pg_temp.work(), '{sms acknowledged 38.912}', 'the acknowledgement applies to the whole alert');

select tests.zoe();
select is(api.raise_sos(tests.id(14), lon => -77.03, lat => 38.92) ->> 'state', 'active', 'a further SOS reopens an acknowledged alert');
select is(pg_temp.work(), '{}', 'a reopened alert still sends at most one further message a minute');
select tests.pass('61 seconds');
select is(pg_temp.work(), '{sms called_again 38.92}', 'a reopened alert starts again at the first tier');
select tests.pass('61 seconds');
select is(pg_temp.work(), '{voice called_again 38.92}', 'a reopened alert makes the voice calls of the second tier again');
select tests.mum();
select is(api.alert_status(tests.id(1)) ->> 'acknowledged_by_you', 'false', 'a reopened alert clears the earlier acknowledgement');
select api.acknowledge_alert(tests.id(1));
select is(pg_temp.work(), '{sms acknowledged 38.92}', 'the other contacts are notified of the second acknowledgement');
select tests.zoe();
select is(api.cancel_sos(tests.id(9)) ->> 'state', 'cancelled', 'the id of any joined SOS cancels the alert');
select is(pg_temp.work(), '{sms cancelled 38.92}', 'cancelling a joined alert sends one all-clear');
select is(api.raise_sos(tests.id(9)) ->> 'state', 'cancelled', 'a late retry of a cancelled SOS raises no new alert');

select is(
    api.raise_sos(tests.id(1), raised_at => clock_timestamp()) ->> 'state', 'active',
    'a new press that reuses the id of a cancelled SOS raises a new alert'
);
select is(api.resolve_alert(tests.id(1)) ->> 'state', 'resolved', 'the reused id resolves the new alert');

select api.set_alert_settings(countdown_s => 30, cancel_code => '2580', duress_code => '1470');
select set_config('tests.told_from', api.raise_sos(tests.id(20)) ->> 'told_from', true);
select is(api.raise_sos(tests.id(21)) ->> 'told_from', current_setting('tests.told_from'), 'a further SOS never extends a countdown');
select api.cancel_sos(tests.id(21), '2580');
select api.set_alert_settings(countdown_s => 0, current_code => '2580');

select api.raise_drill(tests.id(30));
select is(api.raise_sos(tests.id(31))::jsonb @> '{"drill": false, "joined_alert_id": null}', true, 'an SOS never joins a drill');
select is(api.raise_drill(tests.id(32)) ->> 'joined_alert_id', null, 'a drill never joins an SOS');
select pg_temp.work();
select api.cancel_sos(tests.id(31), '1470');
select is(
    api.raise_sos(tests.id(33))::jsonb @> '{"state": "active", "joined_alert_id": null}', true,
    'after a cancel under duress, an SOS is a new alert'
);
select tests.mum();
select is(api.alert_status(tests.id(31))::jsonb @> '{"state": "active", "duress": true}', true, 'the alert that was cancelled under duress stays active beside the new one');
select tests.zoe();
select api.end_all_alerts('2580');
select pg_temp.work();

reset role;
select core.raise_alert(tests.id(40), '00000000-0000-4000-8000-000000000001', tests.id(99), 'silence', null, null, null, false, false);
select pg_temp.work();
select tests.zoe();
select is(
    api.raise_sos(tests.id(41), lon => -77.03, lat => 38.93)::jsonb @> jsonb_build_object('cause', 'sos', 'joined_alert_id', tests.id(40)),
    true, 'an SOS joins an open alert that was raised automatically for a watched walk'
);
select is(pg_temp.work(), '{sms called_again 38.93}', 'contacts are notified at once when an SOS joins an automatically raised alert');
reset role;
update core.alerts set raised_at = raised_at - interval '13 hours', last_called_at = last_called_at - interval '13 hours';
select tests.zoe();
select is(api.raise_sos(tests.id(42)) ->> 'joined_alert_id', null, 'an SOS does not join an alert that has been open for 13 hours');

select is(
    api.raise_sos(lon => 0, lat => 0)::jsonb @> '{"lat": 38.9, "left_out": ["lon", "lat"]}', true, 'the position 0,0 is replaced by the last position of the walk'
);
select is(api.raise_sos(lon => 2, lat => 2, accuracy_m => -1) ->> 'left_out', '["position"]', 'a position with a negative accuracy is left out');
select is(api.raise_sos(lon => -77, lat => 38, accuracy_m => 2000) ->> 'accuracy_m', '2000', 'an inaccurate position is stored with its accuracy_m');

select tests.authenticate_as('00000000-0000-4000-8000-000000000003');
select throws_ok($$select api.alert_status(tests.id(41))$$, 'SR090', null, 'a stranger cannot read an alert by the id of a joined SOS');
reset role;
select is_empty($$select * from ops.verify_alert_chain()$$, 'all hash chains verify');
