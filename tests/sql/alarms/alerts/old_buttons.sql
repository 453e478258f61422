-- The button of an old message must not make a contact believe that an open alarm is over, a drill, or answered.
select plan(8);
select tests.sign_up_zoe();
select tests.name_contacts();
reset role;
select tasks.offer_messenger('telegram', 'https://t.example/');
insert into core.contact_messengers (contact_id, contact_address, channel, user_id, language, secret, address)
select
    contact_id,
    address,
    'telegram',
    user_id,
    'en',
    'code',
    '42'
from core.contacts
where address = '+442079460123';
create function pg_temp.press(p_alert text, p_kind text default 'alert') returns text language sql security definer as $$
select concat(a ->> 'result', case when a ->> 'drill' = 'true' then ' drill' end)
from (
    select tasks.note_chat_update('telegram', '42', null, d.delivery_id) as a from core.alert_deliveries as d
    where d.alert_id = current_setting('tests.' || p_alert)::uuid and d.channel = 'telegram' and d.kind = p_kind and d.attempts > 0
) as pressed
$$;
create function pg_temp.press_link() returns text language plpgsql as $$
declare
    v_detail text;
begin
    return api.acknowledge_by_link(current_setting('tests.link'));
exception when sqlstate 'SR092' then
    get stacked diagnostics v_detail = pg_exception_detail;
    return v_detail;
end
$$;

select tests.zoe();
select api.set_alert_settings(0, '1111', '9999');
select set_config('tests.old', api.raise_sos() ->> 'alert_id', true);
select tests.work();
select set_config('tests.link', tests.link('+442079460123'), true);
select api.end_all_alerts('1111');
select set_config('tests.drill', api.raise_drill(gen_random_uuid()) ->> 'alert_id', true);
select tests.work();
select is(pg_temp.press('old'), 'ended', 'an alarm is over if no real one is open');
select is(pg_temp.press_link(), '', 'the button of ntfy, which uses the link, says the same');
select is(pg_temp.press('drill'), 'acknowledged drill', 'a drill can be acknowledged');

select set_config('tests.new', api.raise_sos() ->> 'alert_id', true);
select tests.work();
select is(pg_temp.press('old'), 'outdated', 'an ended alarm points to the open one');
select alike(pg_temp.press_link(), '%still open%', 'so does its link');
select is(pg_temp.press('drill'), 'outdated', 'a drill does too, and the answer is not marked as a drill');

select api.end_all_alerts('9999');
select tests.work();
select is(pg_temp.press('new'), 'outdated', 'a press that acknowledges nothing gets no thanks');
select is(pg_temp.press('new', 'duress'), 'acknowledged', 'the newest button works');
