-- Other users, anonymous callers and workers cannot access a walker's reports.
select plan(20);

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);
select api.request_report('00000000-0000-7000-8000-000000000101', 'gpx', '{"journey_id": "00000000-0000-7000-8000-000000000001"}');
select api.request_report('00000000-0000-7000-8000-000000000102', 'export');
reset role;
update core.reports set state = 'ready', media_type = 'text/plain', content = 'walk'
where kind = 'gpx';
update core.reports
set state = 'ready', media_type = 'text/plain', content = 'all', expires_at = now()
where kind = 'export';

select tests.authenticate_as('00000000-0000-4000-8000-000000000002');
select throws_ok(
    $$select api.request_report('00000000-0000-7000-8000-000000000201', 'journey_report', '{"journey_id": "00000000-0000-7000-8000-000000000001"}')$$,
    'SR002', null, 'another walker cannot request a report on the walk'
);
select throws_ok($$select api.report_status('00000000-0000-7000-8000-000000000101')$$, 'SR100', null, 'another walker cannot see a report''s status');
select throws_ok($$select api.report_content('00000000-0000-7000-8000-000000000101')$$, 'SR100', null, 'another walker cannot read a report''s content');
select throws_ok(
    $$select api.request_report('00000000-0000-7000-8000-000000000101', 'gpx', '{"journey_id": "00000000-0000-7000-8000-000000000001"}')$$,
    'SR002', null, 'another walker cannot get a report by repeating the request that created it'
);
select throws_ok(
    $$select api.request_report('00000000-0000-7000-8000-000000000101', 'export')$$, 'SR110', null, 'another walker cannot reuse a report''s id'
);
select lives_ok($$select api.remove_report('00000000-0000-7000-8000-000000000101')$$, 'removing another walker''s report raises no error');
select is(api.my_reports()::text, '[]', 'another walker''s list does not have the report');
select throws_ok(
    $$select tasks.claim_report('00000000-0000-7000-8000-000000000101')$$, '42501', null, 'a user cannot claim a report'
);
reset role;
select is((select count(*) from core.reports), 2::bigint, 'another walker''s call of remove_report has deleted nothing');

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select lives_ok($$select api.report_content('00000000-0000-7000-8000-000000000101')$$, 'the owner can read the report');
select throws_ok(
    $$select api.report_content('00000000-0000-7000-8000-000000000102')$$, 'SR100', null, 'an expired report cannot be read'
);
select is(json_array_length(api.my_reports()), 1, 'an expired report is not listed');

select tests.call_anonymously();
select throws_ok($$select api.request_report(gen_random_uuid(), 'export')$$, '42501', null, 'an anonymous caller cannot request a report');
select throws_ok($$select api.report_content('00000000-0000-7000-8000-000000000101')$$, '42501', null, 'an anonymous caller cannot read a report');
reset role;

set local role worker;
select throws_ok($$select content from core.reports$$, '42501', null, 'a worker cannot read core.reports directly');
select is(tasks.claim_report('00000000-0000-7000-8000-000000000101')::text, null, 'a finished report cannot be claimed');
select is(tasks.report_facts(gen_random_uuid())::text, null, 'report_facts returns null for an unknown claim');
select is(tasks.tidy(100), 1, 'the cleanup finds the expired report');
reset role;
select is((select array_agg(kind) from core.reports), '{gpx}', 'the cleanup deletes expired reports');

-- Exports omit the content of reports. An export is itself a report, so each export would otherwise contain all earlier
-- ones.
select unalike(
    core.export_user_data('core.reports', 'user_id', '00000000-0000-4000-8000-000000000001'), '%"content"%',
    'an export omits the content of reports'
);
