-- The safety check lists all access, and can end it without touching an open alert.
select plan(12);
create function pg_temp.listed() returns text[] language sql as $$
select array_agg(concat_ws(' ', i ->> 'kind', i ->> 'name', case when i ->> 'used_at' is not null then 'used' end))
from json_array_elements(api.safety_check() -> 'items') as i
$$;
select tests.sign_up_zoe();
update core.users set email = 'him@mail.example', email_verified_at = now() + interval '1 second';
select tests.name_contacts();
select tests.zoe();
select api.start_journey('00000000-0000-7000-8000-000000000031', -1.99, 51.21, -1.98, 51.21);
select api.share_journey('00000000-0000-7000-8000-000000000031', '8 hours', 'area');
select api.add_tracker(gen_random_uuid(), 'Old phone');
select api.add_device(gen_random_uuid(), 'his-device');
select api.add_webhook(gen_random_uuid(), 'https://hook.example/1');
select api.request_report(gen_random_uuid(), 'export');
select is(
    pg_temp.listed(),
    array[
        'address +442079460100', 'address him@mail.example', 'contact Mum', 'contact Ben', 'contact Joe', 'link area',
        'tracker Old phone', 'device fcm', 'webhook https://hook.example/1', 'export export'
    ],
    'everything is listed'
);
select is(
    (
        select array_agg(i ->> 'name') from json_array_elements(api.safety_check() -> 'items') as i
        where (i ->> 'has_account')::boolean
    ), '{Mum}',
    'a contact says whether an account gets its alerts too'
);
reset role;
reset session authorization;
select tasks.note_access_used('link', share_id) from core.journey_shares;
select tests.zoe();
select ok('link area used' = any(pg_temp.listed()), 'a link says that somebody has opened it');
select is(api.safety_check() ->> 'sessions_known', 'false', 'the answer admits it if the sessions could not be read');
select tests.mum();
select is(api.safety_check()::jsonb - 'alert_settings', '{"items": [], "sessions_known": false, "has_password": false}', 'her contact sees nothing of it');

select tests.zoe();
create temporary table earlier as select api.safety_check()::jsonb as answer;
select api.raise_sos('00000000-0000-7000-8000-000000000032', silent => true);
select tests.work();
select is(api.safety_check()::jsonb, (select answer from earlier), 'an open alert changes nothing in the answer');

reset role;
select throws_ok(
    $$select auth.end_all_access('00000000-0000-4000-8000-000000000001', null, '$argon2id$', null, null, '{}')$$,
    'SR018', null, 'with two addresses she must say which one is hers'
);
delete from core.outbound_messages;
select auth.end_all_access(
    '00000000-0000-4000-8000-000000000001', null, '$argon2id$', '$argon2id$new', '+442079460100', '{00000000-0000-7000-8000-000000000012}'
);
select is(tests.sent('him@mail.example'), null, 'his mailbox is not told of her new password');
select tests.zoe();
select is(pg_temp.listed(), array['address +442079460100', 'contact Ben'], 'only what she keeps is left');
select tests.pass('10 minutes');
select ok(array_to_string(tests.work(), ',') like '%25 %', 'the open alert still escalates to a removed contact, although she has no code');

select api.resolve_alert('00000000-0000-7000-8000-000000000032');
select api.raise_sos('00000000-0000-7000-8000-000000000033');
select tests.pass('10 minutes');
select tests.work();
select api.resolve_alert('00000000-0000-7000-8000-000000000033');
select is(pg_temp.listed(), array['address +442079460100', 'contact Ben used'], 'a contact shows when an alert that is over reached them');

select api.add_device(gen_random_uuid(), 'her-device');
reset role;
select core.notify_walker_urgently('00000000-0000-4000-8000-000000000001', 'sos_received', '{}', 'push');
select tests.work();
select tests.zoe();
select ok('device fcm used' = any(pg_temp.listed()), 'a device shows when it was last sent a message');
