-- Erasing a person from alerts, as a walker and as a contact. The alerts' events remain, and their hash chains can
-- still be verified.
select plan(16);

create function pg_temp.found(p_user_id uuid) returns bigint language sql as $$
select sum(core.count_user_rows(t.leaf, t.user_column, p_user_id))::bigint from core.user_tables() as t
$$;
-- Lists the rows of the alert tables that contain this text.
create function pg_temp.naming(p_text text) returns setof text language plpgsql as $$
declare
    v_table text;
begin
    foreach v_table in array array['alerts', 'alert_deliveries', 'alert_events', 'alert_links', 'alert_chains', 'inboxes',
        'inbox_entries', 'alert_settings', 'notification_endpoints'] loop
        return query execute format('select %L || '' '' || t::text from core.%I as t where t::text like %L', v_table, v_table,
            '%' || p_text || '%');
    end loop;
end
$$;

select tests.zoe();
select api.add_contact('00000000-0000-7000-8000-000000000011', 'Mum', 'sms', '+442079460123', 'Zoë');
select set_config('tests.mum', tests.sent_token('+442079460123'), true);
select tests.mum();
select api.accept_contact(current_setting('tests.mum'));
select api.connect_contact(current_setting('tests.mum'));
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000001', lon => -77.03, lat => 38.9, message => 'by the river');
select tests.mum();
select api.raise_sos('00000000-0000-7000-8000-000000000002', message => 'in the wood');
reset role;
insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values ('00000000-0000-4000-8000-000000000002', '+442079460123', now(), '$argon2id$', 'en');

-- Erasing the contact.
select tests.erase('00000000-0000-4000-8000-000000000002');
select is(pg_temp.found('00000000-0000-4000-8000-000000000002'), 0::bigint, 'nothing of the contact''s account is left');
select is_empty($$select pg_temp.naming('00000000-0000-4000-8000-000000000002')$$, 'no column has the contact''s user id');
select is_empty($$select pg_temp.naming('+442079460123')$$, 'no column has the erased contact''s phone number');
select is_empty($$select pg_temp.naming('in the wood')$$, 'no column has the erased contact''s SOS message');
select is((
    select count(*) from core.alerts
    where user_id is null and ended_at is not null
), 1::bigint, 'the contact''s own open alert has ended');
select is_empty($$select * from ops.verify_alert_chain()$$, 'the hash chains verify after the contact is erased');
select is(
    (select array_agg(state order by channel) from core.alert_deliveries), '{sent,cancelled}',
    'pending messages to the erased contact are not sent'
);
select tests.zoe();
select is(
    api.alert_status('00000000-0000-7000-8000-000000000001') ->> 'message', 'by the river', 'the walker''s alert survives the erasure of a contact'
);
select is(json_array_length(api.my_contacts()), 1, 'the walker''s contact entry survives the erasure of that contact''s account');
reset role;

-- Erasing the walker.
select lives_ok(
    $$select core.append_alert_event('00000000-0000-7000-8000-000000000001', 'delivered', null, '{"by": "a provider"}')$$,
    'an event can be appended to the alert after a contact was erased'
);
select tests.erase('00000000-0000-4000-8000-000000000001');
select is(pg_temp.found('00000000-0000-4000-8000-000000000001'), 0::bigint, 'nothing of the walker is left');
select is_empty(
    $$select pg_temp.naming(n) from unnest('{00000000-0000-4000-8000-000000000001,by the river,Zoë,-77.03}'::text[]) as n$$,
    'no column has the walker''s data'
);
select is(
    (
        select array_agg(event order by number) from core.alert_events
        where alert_id = '00000000-0000-7000-8000-000000000001'
    ),
    '{raised,queued,delivered}', 'the events of an erased walker''s alert remain'
);
select is_empty($$select * from ops.verify_alert_chain()$$, 'the hash chains verify after the walker is erased');
select lives_ok(
    $$select core.append_alert_event('00000000-0000-7000-8000-000000000001', 'delivered', null, '{"by": "a provider"}')$$,
    'a late status from a provider is recorded'
);
select is_empty($$select * from ops.verify_alert_chain()$$, 'the late event extends the hash chain');
