-- Nobody else can access a walker's emergency contacts.
select plan(34);

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë');
select set_config('tests.code', tests.sent('+442079460123') ->> 'code', true);
select set_config('tests.token', tests.sent_token('+442079460123'), true);

create temporary view own_calls as
select
    c.name,
    format('select api.%s(%s)', c.name, c.arguments) as statement
from (
    values
    ('verify_contact', '''00000000-0000-7000-8000-000000000001'', current_setting(''tests.code'')'),
    ('resend_contact_invitation', '''00000000-0000-7000-8000-000000000001'''),
    ('reorder_contacts', '''{00000000-0000-7000-8000-000000000001}'''),
    ('update_contact', '''00000000-0000-7000-8000-000000000001'', ''Mine'''),
    ('remove_contact', '''00000000-0000-7000-8000-000000000001''')
) as c (name, arguments);
grant select on own_calls to public;

-- Another walker.
select tests.authenticate_as('00000000-0000-4000-8000-000000000002');
select is(api.my_contacts()::jsonb, '[]', 'another walker sees none of the contacts');
select throws_ok(c.statement, 'SR050', null, format('another walker cannot %s', c.name)) from own_calls as c;
select throws_ok(
    $$select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë')$$, 'SR051', null,
    'another walker cannot reuse a contact''s id'
);
select is(
    api.add_contact('00000000-0000-7000-8000-000000000002', 'Zoë''s Mum', 'sms', '+442079460123', 'Ann') ->> 'state', 'invited',
    'another walker may name the same person'
);
select is(json_array_length(api.my_contacts()), 1, 'another walker sees only their own contact');

-- Somebody without an account and without a link.
select tests.call_anonymously();
select throws_ok('select api.my_contacts()', '42501', null, 'an anonymous caller cannot list contacts');
select throws_ok(c.statement, '42501', null, format('a stranger cannot %s', c.name)) from own_calls as c;
select throws_ok(
    $$select api.add_contact('00000000-0000-7000-8000-000000000003', 'X', 'sms', '+442079460123', 'X')$$, '42501', null,
    'an anonymous caller cannot add a contact'
);

-- A contact, with the link.
select is(api.accept_contact(current_setting('tests.token')) ->> 'state', 'accepted', 'the contact accepts');
select throws_ok('select api.my_contacts()', '42501', null, 'a contact with a link cannot list contacts');
select tests.authenticate_as('00000000-0000-4000-8000-000000000003');
select is(api.contact_invitation(current_setting('tests.token')) ->> 'state', 'accepted', 'the invitation link also works for a signed-in contact');
select is(api.my_contacts()::jsonb, '[]', 'a signed-in contact does not see the walker''s contacts');
select throws_ok(
    $$select api.remove_contact('00000000-0000-7000-8000-000000000001')$$, 'SR050', null, 'a signed-in contact cannot remove their entry from the walker''s list'
);

-- Row-level security protects the rows even if a function forgets to check.
reset role;
set local role saferoute_api;
select set_config('request.contact_link', '', true);
select set_config('request.jwt.claims', '', true);
select is_empty('select from core.contacts', 'without a caller no contact is visible');
select is_empty('select from core.contact_links', 'without a caller no contact link is visible');
select is_empty('select from core.contact_consents', 'without a caller no consent is visible');
select set_config('request.contact_link', encode(sha256(convert_to(current_setting('tests.token'), 'UTF8')), 'hex'), true);
select results_eq(
    'select contact_id from core.contacts', $$values ('00000000-0000-7000-8000-000000000001'::uuid)$$,
    'the holder of a link can read only the contact to whom it was sent'
);
select is_empty('select from core.contact_consents', 'the holder of a link cannot read the consent ledger');
select throws_ok(
    $$insert into core.contact_consents (consent_id, user_id, contact_id, event, wording_version, language, address_digest)
      values (gen_random_uuid(), gen_random_uuid(), '00000000-0000-7000-8000-000000000002', 'invited', 1, 'en', '')$$,
    '42501', null, 'the holder of a link cannot record a consent for another contact'
);
select throws_ok('delete from core.contact_consents', '42501', null, 'the API cannot delete from the consent ledger');
select throws_ok('update core.contact_consents set event = ''given''', '42501', null, 'the API cannot update the consent ledger');
reset role;

select is_empty(
    $$select r.rolname, t.name
      from pg_roles as r, unnest('{contacts,contact_links,contact_consents}'::text[]) as t (name)
      where r.rolname in ('web_anon', 'authenticated', 'integrator', 'authenticator', 'worker', 'analyst', 'operator', 'replicator')
      and has_any_column_privilege(r.rolname, 'core.' || t.name, 'select, insert, update')$$,
    'no app, analyst or operator role can access the contact tables'
);
select is_empty(
    $$select p.proname from pg_proc as p
      where p.pronamespace = 'api'::regnamespace and p.proname like '%contact%'
      and has_function_privilege('integrator', p.oid, 'execute')$$,
    'an API key cannot call any contact function'
);

-- Secrets are stored only as digests.
select
    is(
        l.digest, sha256(convert_to(current_setting('tests.token'), 'UTF8')), 'only the digest of a link is stored'
    )
from core.contact_links as l
where l.contact_id = '00000000-0000-7000-8000-000000000001';
select is(
    (
        select count(*) from core.user_data as d
        where d.relation in ('core.contacts'::regclass, 'core.contact_links'::regclass, 'core.contact_consents'::regclass)
    ),
    3::bigint, 'all three contact tables are registered for erasure'
);
select is(
    (
        select core.count_user_rows(d.relation, d.user_column, '00000000-0000-4000-8000-000000000001')
        from core.user_data as d
        where d.relation = 'core.contacts'::regclass
    ),
    1::bigint, 'an erasure finds the contacts by the walker''s id'
);
