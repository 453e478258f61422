-- Closed or limited sign-ups hold for every way of getting an account, and leave existing people alone.
select plan(25);

create function pg_temp.code(p_purpose text, p_address text, p_user_id uuid default null) returns text
language sql
as $$
select auth.request_code(
    p_purpose, case when p_address like '+%' then 'sms' else 'email' end, p_address, 'en', p_user_id
);
select m.parameters ->> 'code' from core.outbound_messages as m
where m.address = p_address and m.template = p_purpose
order by m.message_id desc
limit 1
$$;
create function pg_temp.sign_up(p_email text) returns uuid
language sql
as $$select user_id from auth.sign_up('email', p_email, pg_temp.code('sign_up', p_email), '$argon2id$1', 'en')$$;
create function pg_temp.add(p_user_id uuid, p_channel text, p_address text) returns text
language sql
as $$select auth.verify_address(p_user_id, p_channel, p_address, pg_temp.code('verify', p_address, p_user_id))$$;
create function pg_temp.from_provider(p_user_id uuid, p_domain text) returns void
language sql
as $$
select set_config(
    'request.jwt.claims',
    json_build_object('role', 'authenticated', 'sub', p_user_id, 'sign_up_domain', p_domain)::text, true
)
$$;

select tests.name_contacts();
reset role;
create temp table before_limit as
select
    pg_temp.sign_up('old@mail.example') as veteran,
    pg_temp.sign_up('ana@uni.example') as ana;
create temp table early as
select
    pg_temp.code('sign_up', 'late@mail.example') as code,
    pg_temp.code('verify', 'ana@mail.example', ana) as change
from before_limit;

update core.sign_ups set state = 'limited', domains = '{uni.example,city.example}';
select isnt(pg_temp.sign_up('bea@city.example'), null, 'an address at a domain signs up');
select isnt(pg_temp.sign_up('cy@law.uni.example'), null, 'so does one at a subdomain');
select throws_ok(format('select pg_temp.code(''sign_up'', %L)', a), 'SR056', null, a || ' gets no code')
from unnest('{x@notuni.example,x@uni.example.org,uni.example@mail.example,+442079460999,old@mail.example}'::text[]) as a;
select is(
    tests.error_detail($$select pg_temp.sign_up('x@mail.example')$$, 'SR056'), 'uni.example, city.example',
    'the error names the domains'
);
select throws_ok(
    format($$select auth.sign_up('email', 'late@mail.example', %L, '$argon2id$1', 'en')$$, (select code from early)),
    'SR056', null, 'a code from before the limit makes no account'
);

select throws_ok(
    format($$select pg_temp.code('verify', 'x@mail.example', %L)$$, (select ana from before_limit)),
    'SR057', null, 'a member gets no code for an outside address'
);
select throws_ok(
    format($$select auth.verify_address(%L, 'email', 'ana@mail.example', %L)$$, (select ana from before_limit), (select change from early)),
    'SR057', null, 'nor can she use an earlier one'
);
select is(pg_temp.add((select ana from before_limit), 'sms', '+442079460998'), null, 'she can add a phone');
select is(pg_temp.add((select ana from before_limit), 'email', 'ana@city.example'), null, 'and move to another of the domains');
select throws_ok(
    format($$select auth.remove_address(%L, '$argon2id$1', 'ana@city.example')$$, (select ana from before_limit)),
    'SR057', null, 'she cannot leave only the phone'
);
select lives_ok(
    format($$select auth.end_all_access(%L, null, '$argon2id$1', null, '+442079460998', '{}')$$, (select ana from before_limit)),
    'unless she shuts an intruder out'
);
select is(pg_temp.add((select veteran from before_limit), 'email', 'new@mail.example'), null, 'an earlier account changes its address freely');

select pg_temp.from_provider(tests.id(1), 'uni.example');
select lives_ok('select api.my_places()', 'a provider''s user with a verified address at a domain gets in');
select pg_temp.from_provider(tests.id(1), '');
select throws_ok('select api.raise_sos(tests.id(9))', 'SR056', null, 'one without it does not');
select pg_temp.from_provider(tests.id(1), 'mail.example');
select throws_ok(
    $$select api.connect_contact(tests.sent_token('+442079460125'))$$, 'SR056', null, 'an invitation is no way in'
);

update core.sign_ups set state = 'closed', domains = '{}';
select throws_ok($$select pg_temp.sign_up('di@uni.example')$$, 'SR055', null, 'closed sign-ups admit nobody');
select isnt(pg_temp.code('reset_password', 'new@mail.example'), null, 'a password can still be reset');
select pg_temp.from_provider('00000000-0000-4000-8000-000000000002', '');
select lives_ok('select api.my_walkers()', 'a provider''s user who is somebody''s contact stays in');
select pg_temp.from_provider(tests.walker(), '');
select lives_ok(
    $$select api.add_contact(tests.id(5), 'Kim', 'email', 'kim@mail.example', 'Zoë')$$,
    'so does a walker, who invites an outsider'
);
select tests.call_anonymously();
select lives_ok($$select api.accept_contact(tests.sent_token('kim@mail.example'))$$, 'who accepts without an account');
reset role;
select pg_temp.from_provider(tests.walker(), '');
select is(api.raise_sos(tests.id(8)) ->> 'state' is not null, true, 'and her SOS is raised');
