-- The server says when the removal of a contact needs the cancel code, and reveals no silent or hidden alert by that.
select plan(9);
create function pg_temp.id(n integer) returns uuid language sql as $$
select ('00000000-0000-7000-8000-0000000000' || lpad(n::text, 2, '0'))::uuid
$$;
create function pg_temp.needs_code() returns boolean language sql as $$
select (api.who_can_see_me() ->> 'removal_needs_code')::boolean
$$;

select tests.name_contacts();
select tests.zoe();
select api.raise_sos(pg_temp.id(1));
select is(pg_temp.needs_code(), false, 'a walker without a code is not asked for one');
select api.resolve_alert(pg_temp.id(1));
select api.set_alert_settings(cancel_code => '2580', duress_code => '1470');
select is(pg_temp.needs_code(), false, 'a removal needs no code without an alert');

select api.raise_sos(pg_temp.id(2));
select is(pg_temp.needs_code(), true, 'a removal needs the code during an alert');
reset role;
select core.apply_alert_event(core.lock_alert(pg_temp.id(2)), 'resolved', 'contact');
select tests.zoe();
select is(api.who_can_see_me() ->> 'alerts', '[]', 'a contact has closed the alert');
select is(pg_temp.needs_code(), true, 'a removal needs the code while a contact can reopen the alert');
select api.remove_contact(pg_temp.id(12));
select lives_ok(
    $$select api.remove_contact(pg_temp.id(12), '2580')$$, 'the code completes a removal that the closed alert held back'
);
select api.end_all_alerts(code => '2580');
select is(pg_temp.needs_code(), false, 'a removal needs no code once she has confirmed the end');

select api.raise_sos(pg_temp.id(3));
select api.cancel_sos(pg_temp.id(3), '1470');
select is(pg_temp.needs_code(), false, 'the answer does not reveal the duress code');
select api.raise_sos(pg_temp.id(4), silent => true);
select is(pg_temp.needs_code(), false, 'the answer does not reveal a silent alert');
