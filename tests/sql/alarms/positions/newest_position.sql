-- Contacts see the walker's current position while the alert is open.
select plan(6);
create function pg_temp.walk() returns uuid language sql as $$select '00000000-0000-7000-8000-000000000001'::uuid$$;
create function pg_temp.alert() returns uuid language sql as $$select '00000000-0000-7000-8000-000000000201'::uuid$$;
create function pg_temp.place(p_token text) returns text language sql as $$
select concat_ws(' ', a ->> 'lon', a ->> 'lat') from api.alert_by_link(p_token) as a
$$;

select tests.name_contacts();
select tests.zoe();
select api.start_journey(pg_temp.walk(), -77.03, 38.9, started_at => now() - interval '20 minutes');
select api.raise_sos(pg_temp.alert(), pg_temp.walk(), -77.03, 38.9);
select tests.send_due();
reset role;
insert into core.alert_links (digest, alert_id, contact_id, user_id, delivery_id)
select
    sha256('ben'),
    d.alert_id,
    d.contact_id,
    d.user_id,
    d.delivery_id
from core.alert_deliveries as d
where d.alert_id = pg_temp.alert() and d.contact_id is not null
order by d.delivery_id limit 1;
-- Five minutes later.
update core.alerts set raised_at = raised_at - interval '5 minutes', position_at = position_at - interval '5 minutes';
select tests.zoe();
select api.record_points(pg_temp.walk(), json_build_array(json_build_object('recorded_at', now() - interval '10 seconds', 'lon', -77.031, 'lat', 38.901)));

select tests.call_anonymously();
select is(pg_temp.place('ben'), '-77.031 38.901', 'the link shows the newest position of the walk');
reset role;
set local role saferoute_api;
select is((select count(*) from core.journeys), 1::bigint, 'row-level security lets the link read the alert''s walk');
reset role;
select is(
    (
        select core.message_facts(a, 'en') ->> 'lon' from core.alerts as a
        where a.alert_id = pg_temp.alert()
    ), '-77.031', 'later messages have the newest position'
);

select tests.zoe();
select api.resolve_alert(pg_temp.alert());
select tests.call_anonymously();
select is(pg_temp.place('ben'), '-77.03 38.9', 'after the alert has ended, the link shows only the position at which the SOS was raised');
reset role;
set local role saferoute_api;
select is_empty('select * from core.journeys', 'the link cannot read the walk after the alert has ended');
select is_empty('select * from core.journey_points', 'the link cannot read the walk''s positions after the alert has ended');
