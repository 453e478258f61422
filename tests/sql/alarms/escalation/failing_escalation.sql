-- An alert whose messages cannot be stored must not hold up the escalation of the others.
select plan(4);
set local client_min_messages = error;
select tests.sign_up_zoe();
select tests.name_contacts();
reset role;
update core.site set sos_joins_within = '0';
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000001');
select api.raise_sos('00000000-0000-7000-8000-000000000002');
reset role;
create function pg_temp.tiers() returns text language sql as $$
select string_agg(a.tier::text, ' ' order by a.alert_id) from core.alerts as a
$$;
update core.owed_messages set due_at = now() - interval '5 minutes' + right(alert_id::text, 1)::integer * interval '1 second'
where due_at < now() + interval '1 hour';
alter table core.alert_events add constraint broken check (right(alert_id::text, 1) = '2') not valid;

select is(core.escalate(1), 1, 'the failing alert does not use up the batch');
select is(pg_temp.tiers(), '1 2', 'the other alert escalates');
select is((
    select c.state from ops.concerns() as c
    where c.concern = 'workers'
), 'red', 'the operator is told');
alter table core.alert_events drop constraint broken;
select tasks.escalate();
select is(pg_temp.tiers(), '2 2', 'the repaired alert catches up');
