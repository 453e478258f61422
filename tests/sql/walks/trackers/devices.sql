-- Tests devices (native apps that get push notifications through Firebase Cloud Messaging, FCM), and the export and
-- erasure of devices and trackers.
select no_plan();
create function pg_temp.id(n integer) returns uuid language sql as $$
select ('00000000-0000-7000-8000-0000000005' || lpad(n::text, 2, '0'))::uuid
$$;
create function pg_temp.claim() returns json language sql security definer as $$
select tasks.claim_delivery(d.delivery_id) from core.alert_deliveries as d
where d.channel = 'fcm' and d.state = 'queued' and d.attempts = 0 and d.next_attempt_at <= clock_timestamp()
limit 1
$$;
create function pg_temp.gone(p_claim json) returns boolean language sql security definer as $$
select tasks.note_failed((p_claim ->> 'claim_id')::uuid, 'endpoint gone', null, true)
$$;

select tests.name_contacts();
select tests.mum();
select is(
    api.add_device(pg_temp.id(1), 'first:APA91b')::jsonb - 'added_at',
    jsonb_build_object('endpoint_id', pg_temp.id(1), 'channel', 'fcm', 'url', null), 'a device is added'
);
select throws_ok(format('select api.add_device(%L, %L)', pg_temp.id(2), t), 'SR018', null, 'a malformed device token is rejected')
from unnest(array[null, '', 'two words', repeat('a', 2001)]) as t;

select tests.zoe();
select throws_ok($$select api.add_device(pg_temp.id(1), 'other:APA91b')$$, 'SR018', null, 'another user cannot replace a device''s token');
select api.raise_sos(pg_temp.id(10));
select set_config('test.claim', pg_temp.claim()::text, true);
select is(current_setting('test.claim')::json ->> 'address', 'first:APA91b', 'an alert goes to the contact''s device');
select isnt(current_setting('test.claim')::json -> 'text' ->> 'subject', null, 'a worker that claims a delivery to a device gets the notification''s title');
select unalike(api.alert_status(pg_temp.id(10))::text, '%APA91b%', 'the alert''s status does not show the contact''s device token to the walker');

select tests.mum();
select api.add_device(pg_temp.id(1), 'second:APA91b');
select pg_temp.gone(current_setting('test.claim')::json);
select is(json_array_length(api.my_endpoints()), 1, 'a device whose token was renewed stays registered when FCM reports the old token as gone');
select tests.pass('4 minutes');
select tests.escalate();
select pg_temp.gone(pg_temp.claim());
select is(api.my_endpoints()::text, '[]', 'a dead token is removed');

select api.add_device(pg_temp.id(1), 'third:APA91b');
select api.add_tracker(pg_temp.id(2), 'Old phone');
reset role;
create temporary view exported as
select string_agg(e.line::text, ' ') as lines
from core.user_tables() as t
cross join core.export_user_data(t.leaf, t.user_column, '00000000-0000-4000-8000-000000000002') as e (line)
where t.relation in ('core.trackers'::regclass, 'core.notification_endpoints'::regclass);
select ok(lines like '%third:APA91b%' and lines like '%Old phone%', 'devices and trackers are exported') from exported;
select unalike(lines, '%digest%', 'the export omits the digest of a tracker''s key') from exported;
select core.erase_user('00000000-0000-4000-8000-000000000002') from generate_series(1, 5);
select is(lines, null, 'devices and trackers are erased with the person') from exported;

select * from finish();
