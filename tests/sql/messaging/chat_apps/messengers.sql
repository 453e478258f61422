-- A contact's messenger follows the contact's consent, and nobody else can read or redirect it.
select plan(11);
select tests.sign_up_zoe();
select tests.name_contacts();
reset role;
delete from core.access_notices;
select set_config('tests.token', core.random_token(), true);
insert into core.contact_links (digest, contact_id, user_id)
select
    sha256(convert_to(current_setting('tests.token'), 'UTF8')),
    contact_id,
    user_id
from core.contacts
where address = 'ben@mail.example';
create function pg_temp.connects() returns text language sql as $$
select api.connect_messenger(current_setting('tests.token'), 'ntfy') #>> '{messengers,0,url}'
$$;
create function pg_temp.on_topic() returns text[] language sql as $$
select array(select split_part(m, ' ', 2) from unnest(tests.work()) as m where starts_with(m, right(current_setting('tests.url'), 43)))
$$;

select tests.call_anonymously();
select throws_ok('select pg_temp.connects()', 'SR018', null, 'a messenger without a provider is refused');
reset role;
select tasks.offer_messenger('ntfy', 'https://ntfy.example/');
select tests.call_anonymously();
select matches(set_config('tests.url', pg_temp.connects(), true), '^https://ntfy.example/[\w-]{43}$', 'a topic cannot be guessed');
select is(pg_temp.connects(), current_setting('tests.url'), 'a second tap keeps the topic');
select is(pg_temp.on_topic(), '{messenger_connected}', 'one message shows that it works');

select tests.zoe();
select api.set_alert_settings(0, '1111', '9999');
select set_config('tests.alert', api.raise_sos() ->> 'alert_id', true);
select is(pg_temp.on_topic(), '{alert_sos}', 'an SOS reaches the topic');
select ok(strpos(api.alert_status(current_setting('tests.alert')::uuid)::text, right(current_setting('tests.url'), 43)) = 0, 'the walker never sees it');

select api.remove_contact((c ->> 'contact_id')::uuid) from json_array_elements(api.my_contacts()) as c
where c ->> 'address' = 'ben@mail.example';
reset role;
select tasks.tidy(100);
select tests.zoe();
select api.end_all_alerts('9999');
select is(pg_temp.on_topic(), '{duress}', 'whoever holds her phone cannot cut the messenger off');

select tests.call_anonymously();
select api.withdraw_contact(current_setting('tests.token'));
select tests.zoe();
select api.end_all_alerts('1111');
select is(pg_temp.on_topic(), '{}', 'a withdrawal stops the messenger too');
reset role;
delete from core.alert_recipients;
select tasks.tidy(100);
select is_empty('select * from core.contact_messengers', 'the topic is then deleted');

insert into core.contact_messengers (contact_id, contact_address, channel, user_id, language, secret, address)
select
    contact_id,
    address,
    'telegram',
    user_id,
    'de',
    'code',
    '42'
from core.contacts
where address = '+442079460123';
select is(tasks.note_chat_update('telegram', '42', '/stop', null) ->> 'language', 'de', '/stop is answered in the contact''s language');
select is_empty('select * from core.contact_messengers', 'and disconnects the chat');
