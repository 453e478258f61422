-- Undo links give the account back to its owner, and never to an intruder whom she has removed.
select plan(29);
update core.message_limits set amount = 1000;
create function pg_temp.zoe() returns uuid language sql as $$select '00000000-0000-4000-8000-000000000001'::uuid$$;
create function pg_temp.begin_anew() returns void language sql as $$
delete from core.access_notices;
delete from core.outbound_messages;
delete from core.users;
select tests.sign_up_zoe();
update core.users set phone_verified_at = now() - interval '20 days';
$$;
create function pg_temp.hash() returns text language sql as $$select auth.password_of(pg_temp.zoe())$$;
create function pg_temp.account() returns text language sql as $$
select concat_ws(' ', right(phone, 2), split_part(email, '@', 1), substr(password_hash, 11)) from core.users where user_id = pg_temp.zoe()
$$;
create function pg_temp.link(p_address text) returns text language sql as $$
select nullif(tests.sent_token(p_address), '')
$$;
create function pg_temp.adds(p_address text) returns text language sql as $$
select auth.request_code('verify', case when p_address like '%@%' then 'email' else 'sms' end, p_address, 'en', pg_temp.zoe());
select auth.verify_address(pg_temp.zoe(), case when p_address like '%@%' then 'email' else 'sms' end, p_address, tests.sent(p_address) ->> 'code');
$$;
create function pg_temp.resets(p_address text, p_password text) returns void language sql as $$
select auth.request_code('reset_password', case when p_address like '%@%' then 'email' else 'sms' end, p_address, 'en', null);
select auth.reset_password(p_address, tests.sent(p_address) ->> 'code', '$argon2id$' || p_password);
$$;
create function pg_temp.undoes(p_token text, p_password text) returns text language plpgsql as $$
begin
    perform auth.undo_change(p_token, '$argon2id$' || p_password);
    return pg_temp.account();
exception when sqlstate 'SR240' or sqlstate 'SR043' then
    return sqlstate;
end
$$;
create temporary table links (name text primary key, token text);
create function pg_temp.keep(p_name text, p_address text) returns void language sql as $$
insert into links values (p_name, pg_temp.link(p_address))
$$;
create function pg_temp.kept(p_name text) returns text language sql as $$select token from links where name = p_name$$;

-- He takes everything: he adds his mailbox, replaces her number and changes the password.
select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select pg_temp.keep('her first', '+442079460100');
select pg_temp.adds('+442079460166');
select is(tests.sent('+442079460100') ->> 'template', 'address_lost', 'her replaced number is told');
select auth.change_password(pg_temp.zoe(), pg_temp.hash(), '$argon2id$his');
select pg_temp.keep('his', 'him@mail.example');
select is(
    (select p.preview::jsonb - '{happened_at,expires_at}'::text[] from auth.preview_undo(pg_temp.kept('her first')) as p),
    '{"event": "new_address", "phone": "+442079460100", "email": null}', 'the link says what it would restore'
);
select is(pg_temp.account(), '66 him his', 'looking at the link changes nothing');
select is(pg_temp.undoes(pg_temp.kept('her first'), 'hers'), '00 hers', 'her first link undoes all his changes');
select is(pg_temp.undoes(pg_temp.kept('his'), 'his'), 'SR240', 'his own links are void');
select is(pg_temp.undoes(pg_temp.kept('her first'), 'again'), 'SR240', 'a link works once');

-- She finds his mailbox after a reset, and removes it.
select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select pg_temp.resets('+442079460100', 'hers');
select pg_temp.keep('his of her reset', 'him@mail.example');
select pg_temp.keep('hers of her reset', '+442079460100');
select isnt(pg_temp.kept('his of her reset'), null, 'a reset is announced at the second address, with a link');
delete from core.outbound_messages;
select auth.remove_address(pg_temp.zoe(), pg_temp.hash(), 'him@mail.example');
select is(tests.sent('him@mail.example'), null, 'his mailbox is not told that it was removed');
select is(pg_temp.undoes(pg_temp.kept('his of her reset'), 'his'), 'SR240', 'the link that he got before is void');
select is(pg_temp.undoes(pg_temp.kept('hers of her reset'), 'new'), '00 new', 'her own link does not bring his mailbox back');
select throws_ok($$select auth.remove_address(pg_temp.zoe(), pg_temp.hash(), '+442079460100')$$, 'SR241', null, 'the last address stays');
select throws_ok($$select auth.remove_address(pg_temp.zoe(), pg_temp.hash(), 'x@mail.example')$$, 'SR242', null, 'an unknown address is named as such');

-- He tries to spend or void her link.
select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select auth.change_password(pg_temp.zoe(), pg_temp.hash(), '$argon2id$his');
select pg_temp.keep('his own change', 'him@mail.example');
select pg_temp.keep('hers of his change', '+442079460100');
select pg_temp.undoes(pg_temp.kept('his own change'), 'his2');
select is(pg_temp.undoes(pg_temp.kept('hers of his change'), 'hers'), '00 hers', 'his use of a link does not void hers');

select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select auth.remove_address(pg_temp.zoe(), pg_temp.hash(), '+442079460100');
select pg_temp.keep('removed', '+442079460100');
insert into core.users (user_id, phone, phone_verified_at, password_hash, language) values (gen_random_uuid(), '+442079460100', now(), '$argon2id$', 'en');
select is(pg_temp.undoes(pg_temp.kept('removed'), 'hers'), 'SR043', 'a link cannot take a number from another account');
delete from core.users
where user_id <> pg_temp.zoe();
update core.access_notices set sent_at = now() - interval '7 days 1 minute';
select is(pg_temp.undoes(pg_temp.kept('removed'), 'hers'), 'SR240', 'a link expires after seven days');
update core.access_notices set sent_at = now() - interval '6 days 23 hours';
select is(pg_temp.undoes(pg_temp.kept('removed'), 'hers'), '00 him hers', 'until then her removed number can come back');

-- He has copied a link from her phone.
select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select pg_temp.keep('copied before a reset', '+442079460100');
select pg_temp.resets('+442079460100', 'hers');
select is(pg_temp.undoes(pg_temp.kept('copied before a reset'), 'his'), 'SR240', 'her reset voids the links that her phone got before');
select pg_temp.keep('copied before the check', '+442079460100');
select auth.end_all_access(pg_temp.zoe(), null, pg_temp.hash(), null, '+442079460100', '{}');
select is(pg_temp.undoes(pg_temp.kept('copied before the check'), 'his'), 'SR240', 'so does ending all access');

-- She opens the newest message, and he has prepared the ground.
select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select auth.change_password(pg_temp.zoe(), pg_temp.hash(), '$argon2id$his');
select is(pg_temp.undoes(pg_temp.link('+442079460100'), 'hers'), '00 hers', 'a link about the password also removes a mailbox of the last week');
select is(tests.sent('+442079460100') ->> 'template', 'change_undone', 'she is told that her link was used');

select pg_temp.begin_anew();
select auth.set_language(pg_temp.zoe(), l) from unnest('{de,hi}'::text[]) as l;
update core.message_limits set amount = 0
where scope = 'recoveries';
select pg_temp.adds('+442079460166');
select is(
    (
        select array_agg(m.language order by m.language) from core.outbound_messages as m
        where m.template = 'address_lost'
    ), '{en,hi}',
    'neither a used-up limit nor a new language keeps the link from her'
);
update core.message_limits set amount = 1000;
select is((select f.user_id from core.find_people('+442079460100') as f), pg_temp.zoe(), 'an operator finds the account by her lost number');
select pg_temp.adds('him@mail.example');
select pg_temp.adds('+442079460100');
select is((
    select a.address from core.account_addresses(pg_temp.zoe()) as a
    where a.is_main
), '+442079460100', 'removing and adding her number does not demote it');

-- Her old number has gone to a stranger.
select pg_temp.begin_anew();
select pg_temp.adds('zoe@mail.example');
update core.users set phone_verified_at = now() - interval '2 years', email_verified_at = now() - interval '1 year';
select auth.note_sign_in('zoe@mail.example', pg_temp.hash());
select pg_temp.resets('+442079460100', 'stranger');
select pg_temp.keep('recycled', 'zoe@mail.example');
select is(pg_temp.link('+442079460100'), null, 'a long unused number gets no undo link');
select auth.note_sign_in('+442079460100', pg_temp.hash());
select auth.remove_address(pg_temp.zoe(), pg_temp.hash(), 'zoe@mail.example');
select is(pg_temp.undoes(pg_temp.kept('recycled'), 'hers'), 'zoe hers', 'her mailbox undoes the reset, and the number is gone');

select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select pg_temp.adds('+442079460100');
select is((
    select a.address from core.account_addresses(pg_temp.zoe()) as a
    where a.is_main
), '+442079460100', 'verifying her number again does not demote it');
update core.access_notices set sent_at = now() - interval '8 days';
select tasks.tidy(100);
select is_empty('select from core.access_notices', 'notices and their earlier addresses are deleted after seven days');

-- The database is restored to a time before she shut him out.
select pg_temp.begin_anew();
select pg_temp.adds('him@mail.example');
select auth.change_password(pg_temp.zoe(), pg_temp.hash(), '$argon2id$his');
select pg_temp.keep('his of the backup', 'him@mail.example');
select core.add_endpoint(pg_temp.zoe(), gen_random_uuid(), 'fcm', 'his-device', null, null);
do $$
declare
    v_kept jsonb;
begin
    perform auth.end_all_access(pg_temp.zoe(), null, pg_temp.hash(), '$argon2id$hers', '+442079460100', '{}');
    v_kept := tests.saved_changes(now());
    raise sqlstate 'ZZ001'; -- Roll back, as the restore does.
exception when sqlstate 'ZZ001' then
    perform tests.carry_over(v_kept);
end
$$;
select is(pg_temp.account() || (select count(*) from core.notification_endpoints), '00 hers0', 'his mailbox, password and device do not come back');
select is(pg_temp.undoes(pg_temp.kept('his of the backup'), 'his'), 'SR240', 'nor does his undo link');
