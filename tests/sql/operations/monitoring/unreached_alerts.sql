-- Tests which alerts count as having reached nobody. An operator is paged for each of them.
select plan(8);

select tests.name_contacts();
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000021');
reset role;

select is(tasks.unreached_alerts(), 0, 'an alert does not count as unreached in its first 30 seconds');
-- The alert is stamped by the clock, but judged at now(), which stands still in this transaction.
select tests.pass('31 seconds' + (clock_timestamp() - now()));
select is(tasks.unreached_alerts(), 1, 'an alert counts as unreached while its inbox entry is unread and its messages are only queued');

select tests.send_due();
select is(tasks.unreached_alerts(), 0, 'an alert counts as reached once the provider has accepted a message');

update core.alert_deliveries set state = 'failed', is_dead = true
where channel <> 'live';
select is(tasks.unreached_alerts(), 1, 'an alert counts as unreached again if its messages fail afterwards');

update core.alert_deliveries set state = 'read'
where channel = 'live';
select is(tasks.unreached_alerts(), 0, 'an alert counts as reached once an inbox entry was read');

delete from core.alert_deliveries;
select is(tasks.unreached_alerts(), 1, 'an alert without any deliveries, as for a walker without contacts, counts as unreached');

update core.alerts set is_drill = true;
select is(tasks.unreached_alerts(), 0, 'a drill pages nobody');

update core.alerts set is_drill = false;
select tests.pass('1 hour');
select is(tasks.unreached_alerts(), 0, 'an alert that is over an hour old is not counted, so no operator is paged for it');
