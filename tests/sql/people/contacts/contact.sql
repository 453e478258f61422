-- A person who was named as an emergency contact. They have no account, only the link they were sent.
select plan(34);

create function pg_temp.state() returns text language sql as $$
select c ->> 'state' from json_array_elements(api.my_contacts()) as c where c ->> 'name' = 'Mum'
$$;
create function pg_temp.ledger() returns json language sql security definer set search_path = core, public as $$
select json_agg(concat_ws(' ', c.event, c.means, c.language) order by c.consent_id)
from core.contact_consents as c where c.contact_id = '00000000-0000-7000-8000-000000000001'
$$;
select tests.zoe();
select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë', language => 'fr');
select api.add_contact('00000000-0000-7000-8000-000000000002', 'Ben', 'email', 'ben@mail.example', 'Zoë');
select set_config('tests.token', tests.sent_token('+442079460123'), true);
select set_config('tests.code', tests.sent('+442079460123') ->> 'code', true);

select tests.call_anonymously();
select is(
    api.contact_invitation(current_setting('tests.token')) ->> 'state', 'invited', 'the link opens the invitation'
);
select is(
    (select array_agg(k order by k) from json_object_keys(api.contact_invitation(current_setting('tests.token'))) as k),
    '{from_name,is_asked_again,language,messengers,state,statement,text_start_to,wording_version}', 'the invitation reveals neither the contact''s address nor the name under which the walker saved the contact'
);
select matches(
    api.contact_invitation(current_setting('tests.token')) ->> 'statement', '^Zoë souhaite vous ajouter.*Zoë appelle à l’aide',
    'the consent statement is in the contact''s language and names the walker'
);
select is(api.accept_contact(current_setting('tests.token')) ->> 'state', 'accepted', 'the contact can accept by the link');
select is(api.accept_contact(current_setting('tests.token')) ->> 'state', 'accepted', 'accepting twice changes nothing');
select is(pg_temp.ledger()::jsonb, '["invited fr", "given link fr"]', 'the consent is recorded once');
select tests.zoe();
select is(pg_temp.state(), 'accepted', 'the walker sees that the contact has accepted');

select tests.call_anonymously();
select is(
    api.withdraw_contact(current_setting('tests.token')) ->> 'state', 'withdrawn',
    'a contact who has accepted can withdraw with the same link'
);
select is(api.decline_contact(current_setting('tests.token')) ->> 'state', 'withdrawn', 'declining after a withdrawal changes nothing');
select tests.zoe();
select is(pg_temp.state(), 'withdrawn', 'the walker still sees a withdrawn contact');
select is(
    api.verify_contact('00000000-0000-7000-8000-000000000001', current_setting('tests.code')) ->> 'code', 'SR042',
    'the code from the invitation cannot restore a consent that was withdrawn'
);
select throws_ok(
    $$select api.resend_contact_invitation('00000000-0000-7000-8000-000000000001')$$, 'SR046', null, 'a withdrawn contact cannot be invited again at once'
);
select lives_ok($$select api.remove_contact('00000000-0000-7000-8000-000000000001')$$, 'the walker can remove a withdrawn contact');
select throws_ok(
    $$select api.add_contact('00000000-0000-7000-8000-000000000003', 'Mum', 'sms', '+442079460123', 'Zoë')$$,
    'SR046', null, 'removing and adding the contact again does not bypass the limit on invitations'
);
select tests.call_anonymously();
select throws_ok(
    $$select api.withdraw_contact(current_setting('tests.token'))$$, 'SR054', null, 'the link of a removed contact is invalid, even for withdrawing'
);
select is(
    pg_temp.ledger()::jsonb, '["invited fr", "given link fr", "withdrawn link fr", "removed fr"]',
    'the consent ledger keeps the history of a removed contact'
);

-- A month later.
reset role;
update core.contact_consents set recorded_at = recorded_at - interval '31 days';
select tests.zoe();
select is(
    api.add_contact('00000000-0000-7000-8000-000000000003', 'Mum', 'sms', '+442079460123', 'Zoë') ->> 'state', 'invited',
    'a contact who withdrew can be invited again after a month'
);
select set_config('tests.token', tests.sent_token('+442079460123'), true);
select tests.call_anonymously();
select is(api.withdraw_contact(current_setting('tests.token')) ->> 'state', 'declined', 'withdrawing before accepting counts as declining');
reset role;
update core.contact_consents set recorded_at = recorded_at - interval '100 days';
select tests.zoe();
select throws_ok(
    $$select api.resend_contact_invitation('00000000-0000-7000-8000-000000000003')$$, 'SR046', null, 'after a second refusal no invitation is possible'
);
select tests.call_anonymously();
select is(api.accept_contact(current_setting('tests.token')) ->> 'state', 'accepted', 'a contact who refused twice can still accept by the link');

select is(api.withdraw_contact(current_setting('tests.token')) ->> 'state', 'withdrawn', 'a contact can withdraw again after accepting again');
reset role;
update core.contact_consents set recorded_at = recorded_at - interval '31 days';
select tests.zoe();
select is(
    api.resend_contact_invitation('00000000-0000-7000-8000-000000000003') ->> 'state', 'invited',
    'a contact who accepted after two refusals and then withdrew can be invited again a month later'
);

-- Ben was invited once above and has not answered.
reset role;
update core.contact_consents set recorded_at = now();
select tests.zoe();
select lives_ok(
    $$select api.resend_contact_invitation('00000000-0000-7000-8000-000000000002') from generate_series(1, 2)$$,
    'a contact who has not answered can be invited three times'
);
select throws_ok(
    $$select api.resend_contact_invitation('00000000-0000-7000-8000-000000000002')$$, 'SR046', null, 'a fourth invitation in a month is rejected'
);
select is((tests.count_sent()), 6::bigint, 'a rejected invitation sends no message');

-- A changed address may belong to another person, so it needs its own consent.
select set_config('tests.token', tests.sent_token('ben@mail.example'), true);
select api.update_contact('00000000-0000-7000-8000-000000000002', address => 'new@mail.example');
select tests.call_anonymously();
select throws_ok(
    $$select api.accept_contact(current_setting('tests.token'))$$, 'SR054', null, 'the old address''s link cannot accept for the new address'
);
select is(
    api.accept_contact(tests.sent_token('new@mail.example')) ->> 'state', 'accepted', 'the new address''s link can accept'
);

select throws_ok(format('select api.contact_invitation(%L)', t), 'SR054', null, format('%L opens nothing', left(t, 20)))
from unnest(array['', 'x', null, repeat('x', 100000)]) as t;
select
    throws_ok(
        format('select api.%s(''%s'')', f, repeat('A', 43)), 'SR054', null, f || ' needs a link that was sent'
    )
from unnest('{accept_contact,decline_contact,withdraw_contact}'::text[]) as f;
