-- A restore brings back people who were erased. Their alarms go before the platform serves, and the rest afterwards.
select plan(8);

create function pg_temp.person(p_number integer) returns uuid language sql as $$
select ('00000000-0000-4000-8000-00000000000' || p_number)::uuid
$$;

-- 1 has an open alert, 2 has only a contact, 3 is unknown to the restored database, and 4 was not erased.
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select
    gen_random_uuid(),
    pg_temp.person(n),
    'Ben',
    'Zoe',
    'sms',
    '+3779900010' || n,
    'en',
    1,
    'accepted'
from unnest('{1,2,4}'::integer[]) as n;
do $$
begin
    perform set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', pg_temp.person(n))::text, true),
        api.raise_sos()
    from unnest('{1,4}'::integer[]) as n;
    perform core.finish_erasure(core.begin_erasure(pg_temp.person(n)), '0/0', '{}') from generate_series(1, 3) as n;
    perform core.close_erased(array(select core.user_digest(pg_temp.person(n)) from generate_series(1, 3) as n));
end
$$;

select set_eq(
    'select user_id from core.alerts where ended_at is null or user_id is not null', array[pg_temp.person(4)],
    'only the erased walker''s alert is gone'
);
select is_empty('select from core.alert_deliveries where user_id = pg_temp.person(1)', 'nobody is told of it');
select set_eq('select person_id from core.deleted_accounts', array[pg_temp.person(1)], 'her account is closed');
select is(
    (
        select count(*) from core.erasures
        where finished_at is null
    ), 3::bigint, 'an interruption forgets nobody'
);

select lives_ok('select core.close_other_erased()', 'the others are searched for later');
select set_eq(
    'select person_id from core.deleted_accounts', array[pg_temp.person(1), pg_temp.person(2)],
    'a person without an account or an alarm is found too'
);
select results_eq(
    'select finished_at is not null from core.erasures where user_digest = core.user_digest(pg_temp.person(3))',
    array[true], 'a person of whom nothing came back keeps just her first receipt'
);
select isnt_empty('select from core.contacts where user_id = pg_temp.person(4)', 'others keep their rows');
