-- Deleting a walk or an account never ends or reveals an open alert.
select plan(31);

create function tests.walk(p_journey_id uuid) returns void language sql as $$
select tests.zoe();
select api.start_journey(p_journey_id, -77.03, 38.9, started_at => now() - interval '1 hour');
select api.watch_journey(p_journey_id, expected_at => now() + interval '1 hour');
select api.share_journey(p_journey_id);
select api.request_report(gen_random_uuid(), 'gpx', jsonb_build_object('journey_id', p_journey_id));
select api.raise_sos(p_journey_id, p_journey_id, -77.03, 38.9, raised_at => now() - interval '5 minutes');
select api.record_points(p_journey_id, json_build_array(json_build_object('recorded_at', now(), 'lon', -77.03, 'lat', 38.901)));
$$;
-- Returns the tables that contribute rows about this walk to the user's data export. Alert and inbox tables are
-- ignored.
create function tests.exported(p_journey_id uuid) returns text[] language sql security definer as $$
select array_agg(distinct t.relation::text)
from core.user_tables() as t, core.export_user_data(t.leaf, t.user_column, '00000000-0000-4000-8000-000000000001') as e (line)
where e.line ~ ('"journey_id": ?"' || p_journey_id) and t.relation::text !~ 'alert|inbox'
$$;
create function tests.points(p_journey_id uuid) returns bigint language sql security definer as $$
select count(*) from core.journey_points as p where p.journey_id = p_journey_id
$$;
create function tests.rows_of_zoe() returns numeric language sql security definer as $$
select sum(core.count_user_rows(t.leaf, t.user_column, '00000000-0000-4000-8000-000000000001')) from core.user_tables() as t
$$;

insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values ('00000000-0000-4000-8000-000000000001', '+442079460001', now(), '$argon2id$', 'en');
select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(0, '1111', '2222');

-- The alert of walk a1 is cancelled with the real code. The alert of walk a2 is cancelled with the duress code, so it
-- becomes a hidden alert: the walker sees it as cancelled, but it stays active for the contacts.
select tests.walk('00000000-0000-7000-8000-0000000000a1');
select throws_ok($$select api.remove_journey('00000000-0000-7000-8000-0000000000a1')$$, 'SR231', null, 'a walk with an open alert cannot be removed');
reset role;
select throws_ok($$select auth.delete_account('00000000-0000-4000-8000-000000000001')$$, 'SR231', null, 'an account with an open alert cannot be deleted');
select tests.zoe();
select api.cancel_sos('00000000-0000-7000-8000-0000000000a1', '1111');
select tests.walk('00000000-0000-7000-8000-0000000000a2');
select api.cancel_sos('00000000-0000-7000-8000-0000000000a2', '2222');
select tests.pass('2 minutes');
select tests.mum();
select throws_ok($$select api.remove_journey('00000000-0000-7000-8000-0000000000a1')$$, 'SR002', null, 'another user cannot remove the walk');

select tests.zoe();
select api.remove_journey('00000000-0000-7000-8000-0000000000a1');
select api.remove_journey('00000000-0000-7000-8000-0000000000a2');
select is(api.my_journeys()::text || api.my_reports()::text, '[][]', 'the walker no longer sees the two removed walks or their reports');
select
    unnest(array[
        lives_ok(format('select api.remove_journey(%L)', w.id), 'removing a walk again changes nothing'),
        throws_ok(format('select api.journey_track(%L)', w.id), 'SR002', null, 'a removed walk has no track'),
        throws_ok(format('select api.start_journey(%L, -77.03, 38.9)', w.id), 'SR003', null, 'a late retry does not restart a removed walk'),
        is(tests.exported(w.id), '{core.removed_journeys}', 'a data export has nothing about a removed walk except the record of its removal')
    ])
from unnest('{00000000-0000-7000-8000-0000000000a1, 00000000-0000-7000-8000-0000000000a2}'::uuid[]) as w (id);
select is(tests.points('00000000-0000-7000-8000-0000000000a1'), 0::bigint, 'the positions of the really cancelled walk are deleted');

select api.add_contact(gen_random_uuid(), 'Him', 'email', 'him@mail.example', 'Zoë');
reset role;
update core.contact_links as l set made_at = now() - interval '1 day'
from core.contacts as c
where c.contact_id = l.contact_id and c.name <> 'Him';
select auth.delete_account('00000000-0000-4000-8000-000000000001');
select auth.empty_account('00000000-0000-4000-8000-000000000001');
select count(tasks.continue_deletions()) from generate_series(1, 50);
select is_empty($$select from core.users$$, 'the account row is deleted at once, so its phone number can be used again');
select set_eq(
    $$select c.name from core.contact_links inner join core.contacts as c using (contact_id)$$, array['Mum', 'Ben', 'Joe'],
    'a contact link created during the alert is deleted, so it cannot reveal the hidden alert'
);
select tests.zoe();
select throws_ok($$select api.my_contacts()$$, 'SR230', null, 'the deleted user''s token cannot read the retained data');

select tests.mum();
select is(api.alert_status('00000000-0000-7000-8000-0000000000a2') ->> 'state', 'active', 'the hidden alert stays active after the account is deleted');
select is(api.alert_status('00000000-0000-7000-8000-0000000000a2') ->> 'lat', '38.901', 'the hidden alert still shows the last position of the walk');
reset role;
select ok(
    live.may_watch('00000000-0000-4000-8000-000000000002', '00000000-0000-7000-8000-0000000000a2'), 'a contact can still follow the removed walk'
);
select ok(
    not live.may_watch('00000000-0000-4000-8000-000000000001', '00000000-0000-7000-8000-0000000000a2'), 'the deleted user''s token cannot follow the removed walk'
);
select tests.send_due();
select tests.pass('10 minutes');
select tests.escalate();
select isnt_empty(
    $$select from core.alert_deliveries where alert_id = '00000000-0000-7000-8000-0000000000a2' and tier > 1 and address is not null$$,
    'the hidden alert still escalates to the next tier'
);
select set_eq(
    $$select kind from ops.deletions where waits_for_alert$$, array['account', 'journey'], 'operators see which deletions wait for an alert'
);

select tests.send_due();
select core.answer_alert('00000000-0000-7000-8000-0000000000a2', c.contact_id, 'resolved', 'link') from core.contacts as c
where c.name = 'Joe';
select tests.mum();
select is(api.resolve_alert('00000000-0000-7000-8000-0000000000a2') ->> 'state', 'resolved', 'two contacts can resolve the deleted user''s alert');
reset role;
select tests.escalate();
select tests.pass('1 minute');
select tests.send_due();
select count(tasks.continue_deletions()) from generate_series(1, 50);
select is(tests.points('00000000-0000-7000-8000-0000000000a2'), 1::bigint, 'the walk stays while a contact can reopen the alert');
update core.alerts set provisional_until = provisional_until - interval '61 minutes';
select is_empty('select from ops.deletions where waits_for_alert', 'no deletion waits once that hour has passed');
update core.alerts set provisional_until = provisional_until + interval '61 minutes';
select core.answer_alert('00000000-0000-7000-8000-0000000000a2', c.contact_id, 'not_safe', 'link') from core.contacts as c
where c.name = 'Joe';
select isnt_empty('select from core.alerts where ended_at is null', 'a contact can reopen the deleted user''s alert');
select tests.escalate();
select tests.send_due();
select core.apply_alert_event(core.lock_alert('00000000-0000-7000-8000-0000000000a2'), 'resolved', 'operator');
select count(tasks.continue_deletions()) from generate_series(1, 50);
select is(tests.points('00000000-0000-7000-8000-0000000000a2'), 0::bigint, 'the walk is deleted once the alert has ended');
select cmp_ok(tests.rows_of_zoe(), '>', 0::numeric, 'the deleted user''s contacts are kept until the all-clear has been sent to them');
select tests.escalate();
select tests.pass('1 minute');
select tests.send_due();
select count(tasks.continue_deletions()) from generate_series(1, 50);
select is(tests.rows_of_zoe(), 0::numeric, 'no row of the user is left after the all-clear');
select is((select addresses from core.deleted_accounts), '{}', 'the deleted user''s phone number is not retained');
select is_empty($$select from ops.deletions where waits_for_alert$$, 'no deletion is pending');
