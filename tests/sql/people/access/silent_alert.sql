-- A silent alert postpones notices about access, but an intruder cannot use it to suppress them.
select plan(2);
select tests.sign_up_zoe();
select tests.zoe();
select api.raise_sos(tests.id(1), silent => true);
reset role;
select ops.report_access(tests.walker(), e) from unnest('{new_tracker,contact_is_silent,code_reset_started}'::text[]) as e;
update core.outbound_messages set not_after = clock_timestamp() + interval '1 minute';
select is(tests.work(), '{00 code_reset_started}', 'only a notice that protects her account goes out');

select tests.zoe();
select api.cancel_sos(tests.id(1));
reset role;
update core.outbound_messages set next_attempt_at = now(), not_after = not_after - interval '2 minutes';
select is(tests.work(), '{00 contact_is_silent,00 new_tracker}', 'the others follow, however long the alert has lasted');
