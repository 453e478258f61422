-- A user's saved places, their alerts, and the walkers who named them as a contact.
select plan(15);

select tests.name_contacts();
select tests.zoe();
select api.save_place('00000000-0000-7000-8000-000000000001', 'Hom', -77, 38);
select api.save_place('00000000-0000-7000-8000-000000000001', ' Home ', -77.03, 38.9);
select is(
    (api.my_places()::jsonb -> 0) - '{place_id, saved_at}'::text[], '{"name": "Home", "lon": -77.03, "lat": 38.9}',
    'saving a place under the same id updates it'
);
select throws_ok($$select api.save_place(gen_random_uuid(), repeat('x', 61), 0, 1)$$, 'SR018', null, 'a place name longer than 60 characters is rejected');
select throws_ok($$select api.save_place(gen_random_uuid(), 'Moon', 200, 1)$$, 'SR010', null, 'a place needs valid coordinates');
select count(api.save_place(gen_random_uuid(), 'Shop', 0, 1)) from generate_series(2, 50);
select throws_ok($$select api.save_place(gen_random_uuid(), 'One more', 0, 1)$$, 'SR097', null, 'a user can save at most 50 places');

select api.set_alert_settings(0, '1111', '2222');
select api.raise_sos('00000000-0000-7000-8000-0000000000a1', lon => -77, lat => 38);
select api.cancel_sos('00000000-0000-7000-8000-0000000000a1', '2222');
select api.raise_drill('00000000-0000-7000-8000-0000000000a2');
select results_eq(
    $$select a ->> 'state', a ->> 'drill' from json_array_elements(api.my_alerts()) as a$$,
    $$values ('active', 'true'), ('cancelled', 'false')$$, 'alerts are listed newest first, and one that was cancelled under duress looks cancelled'
);
select is(
    api.my_alerts((api.my_alerts(null, 1) -> 0 ->> 'received_at')::timestamptz) -> 0 ->> 'alert_id',
    '00000000-0000-7000-8000-0000000000a1', 'the argument "before" returns the next page of alerts'
);
select is(api.my_walkers()::text, '[]', 'my_walkers does not list the user''s own contacts');
select throws_ok($$select api.leave_walker('00000000-0000-7000-8000-000000000011')$$, 'SR050', null, 'a walker cannot withdraw on behalf of a contact');

select tests.mum();
select is(api.my_places()::text || api.my_alerts()::text, '[][]', 'a contact''s own lists show neither the walker''s places nor the walker''s alerts');
select api.remove_place('00000000-0000-7000-8000-000000000001');
select results_eq(
    $$select w ->> 'from_name', w ->> 'state' from json_array_elements(api.my_walkers()) as w$$,
    $$values ('Zoë', 'accepted')$$, 'my_walkers lists the walkers who named the user as a contact'
);
select throws_ok($$select api.remove_contact('00000000-0000-7000-8000-000000000011')$$, 'SR050', null, 'a contact cannot call remove_contact on their entry in the walker''s list');
select api.leave_walker('00000000-0000-7000-8000-000000000011');
select api.leave_walker('00000000-0000-7000-8000-000000000011');
select is(api.my_walkers()::text, '[]', 'after leave_walker, the walker is no longer listed for the contact');

select tests.zoe();
select is(api.my_contacts() -> 0 ->> 'state', 'withdrawn', 'the walker sees that the contact has withdrawn');
select is(json_array_length(api.my_places()), 50, 'a contact cannot remove the walker''s saved place');
reset role;
select is((
    select count(*) from core.contact_consents
    where means = 'account'
), 1::bigint, 'the consent ledger records a repeated withdrawal once');
