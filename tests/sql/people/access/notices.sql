-- The owner of an account is told of new access, without a flood, and a sending limit only delays a notice.
select plan(11);
create function pg_temp.told(p_address text) returns text[] language sql security definer as $$
with taken as (delete from core.outbound_messages where address = p_address returning message_id, template)
select coalesce(array_agg(template order by template), '{}') from taken
$$;
select tests.sign_up_zoe();
update core.users set email = 'zoe@mail.example', email_verified_at = now();

select tests.zoe();
select api.add_tracker(gen_random_uuid(), 'I am watching you');
select api.add_device(gen_random_uuid(), 'his-device');
select api.add_webhook(gen_random_uuid(), 'https://hook.example/1');
select api.add_contact('00000000-0000-7000-8000-000000000011', 'Police', 'sms', '+442079460199', 'Zoë');
reset role;
select auth.note_sign_in('+442079460100', '$argon2id$');
select is(
    (
        select array_agg(distinct m.parameters::text) from core.outbound_messages as m
        where m.address = 'zoe@mail.example'
    ),
    array['{"link": "http://127.0.0.1:18000/safety", "can_wait": true}'], 'a notice has only the link to the safety check, and none of the intruder''s words'
);
select is(pg_temp.told('+442079460100'), '{new_contact,new_device,new_sign_in,new_tracker,new_webhook}', 'her phone is told of each kind');
select is(pg_temp.told('zoe@mail.example'), '{new_contact,new_device,new_sign_in,new_tracker,new_webhook}', 'her mailbox is told too');

select auth.note_sign_in('+442079460100', '$argon2id$') from generate_series(1, 20);
select tasks.sweep_access(now() + interval '59 minutes');
select is(pg_temp.told('+442079460100'), '{}', 'further sign-ins wait for an hour');
select tasks.sweep_access(now() + interval '61 minutes');
select is(pg_temp.told('+442079460100'), '{new_sign_in}', 'twenty further sign-ins then cause one message');
select is(auth.note_sign_in('+442079460100', '$argon2id$old'), false, 'a sign-in that raced with a new password is refused');

delete from core.access_notices;
update core.message_limits set amount = 0
where scope = 'notices';
select tests.zoe();
select api.update_contact('00000000-0000-7000-8000-000000000011', address => '+442079460198');
reset role;
select auth.change_password('00000000-0000-4000-8000-000000000001', '$argon2id$', '$argon2id$his');
select is(pg_temp.told('+442079460100'), '{password_changed}', 'an undo link is sent although the limit of notices is used up');
update core.message_limits set amount = 100
where scope = 'notices';
select tasks.sweep_access(now() + interval '16 minutes');
select is(pg_temp.told('+442079460100'), '{new_contact}', 'the notice of a contact''s new number follows when the limit allows it');
select is_empty(
    $$select from core.message_counts where scope = 'number' and subject = encode(sha256('+442079460100'), 'hex')$$,
    'notices do not use up the codes with which she can reset her password'
);

delete from core.access_notices;
create function pg_temp.renews(p_session text, p_token text) returns text[] language sql as $$
select set_config('request.jwt.claims', json_build_object('sub', '00000000-0000-4000-8000-000000000001', 'sid', p_session)::text, true);
delete from core.access_notices;
select api.add_device('00000000-0000-7000-8000-000000000021', p_token);
select pg_temp.told('+442079460100');
$$;
select pg_temp.renews('hers', 'first');
select is(pg_temp.renews('hers', 'second'), '{}', 'her app renews its token without a notice');
select is(pg_temp.renews('his', 'third'), '{new_device}', 'another session cannot take over her device''s id unseen');
