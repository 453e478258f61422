-- A DBA has truncated the alerts by mistake, and an app repeats its call before the repair.
select plan(1);

select tests.zoe();
select api.raise_sos(tests.id(1));
reset role;
truncate core.alerts cascade;
select tests.zoe();
select is(api.raise_sos(tests.id(1)) ->> 'state', 'active', 'the rows that the lost alert has left stop no SOS');
