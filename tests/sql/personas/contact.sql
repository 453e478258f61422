-- The privileges of a contact who has no account, only the link from their invitation. tests/sql/people/contacts/contact.sql
-- covers what they can do.
select plan(8);

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);
select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë');
select api.add_contact('00000000-0000-7000-8000-000000000002', 'Ben', 'sms', '+442079460124', 'Zoë');
select set_config('tests.token', tests.sent_token('+442079460123'), true);

select tests.call_anonymously();
select is(
    api.accept_contact(current_setting('tests.token')) ->> 'state', 'accepted', 'a contact can accept by the link, without an account'
);
select unalike(
    api.contact_invitation(current_setting('tests.token'))::text, '%+44%', 'the invitation shows no address, not even the contact''s own'
);
select unalike(
    api.contact_invitation(current_setting('tests.token'))::text, '%0000-7000%', 'the invitation shows no ids'
);
select throws_ok($$select api.my_contacts()$$, '42501', null, 'a contact with only a link cannot list contacts');
select throws_ok(
    $$select api.journey_track('00000000-0000-7000-8000-000000000001')$$, '42501', null, 'a contact with only a link cannot read a track'
);
reset role;

-- Even if an api function forgets its access check, row-level security shows the link's holder only their own contact
-- row, and none of the walker's other data.
set local role saferoute_api;
select is_empty($$select * from core.journeys$$, 'the walker''s journeys are hidden');
select is_empty(
    $$select * from core.contacts where contact_id = '00000000-0000-7000-8000-000000000002'$$, 'the walker''s other contacts are hidden'
);
select is_empty($$select * from core.contact_consents$$, 'the consent ledger is hidden');
