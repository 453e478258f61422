-- A walker requests reports, and gets them once a worker has generated them.
select plan(35);

create function pg_temp.report(p_n integer) returns uuid language sql immutable as $$
select ('00000000-0000-7000-8000-0000000001' || lpad(p_n::text, 2, '0'))::uuid
$$;
create function pg_temp.as_worker(p_statement text) returns text language plpgsql as $$
declare
    v_answer text;
begin
    set local role worker;
    execute p_statement into v_answer;
    reset role;
    return v_answer;
end
$$;
create temporary table claims (n integer primary key, claim uuid);
create function pg_temp.claim(p_n integer, p_report uuid) returns uuid language sql as $$
insert into claims values (p_n, (pg_temp.as_worker(format('select tasks.claim_report(%L)', p_report))::json ->> 'claim_id')::uuid)
returning claim
$$;
create function pg_temp.claim_of(p_n integer) returns uuid language sql as $$select claim from claims where n = p_n$$;
create function pg_temp.tasks_of(p_report uuid) returns table (queue text, task text) language sql as $$
select 'bulk', q.message #>> '{headers,task}' from pgmq.q_bulk as q
where convert_from(decode(q.message ->> 'body', 'base64'), 'utf8') like '%' || p_report || '%'
$$;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);
select is(
    (api.request_report(pg_temp.report(1), 'gpx', '{"journey_id": "00000000-0000-7000-8000-000000000001"}') ->> 'state'),
    'queued', 'a requested report on the caller''s own walk is queued'
);
select is(
    (api.request_report(pg_temp.report(1), 'gpx', '{"journey_id": "00000000-0000-7000-8000-000000000001"}') ->> 'state'),
    'queued', 'repeating the request is harmless'
);
select throws_ok(
    $$select api.request_report(pg_temp.report(1), 'export')$$, 'SR110', null, 'reusing a report''s id for a different request is rejected'
);
select throws_ok($$select api.request_report(null, 'export')$$, 'SR018', null, 'an id is needed');
select throws_ok($$select api.request_report(pg_temp.report(9), 'poem')$$, 'SR018', null, 'an unknown kind is rejected');
select throws_ok($$select api.request_report(pg_temp.report(9), null)$$, 'SR018', null, 'a null kind is rejected');
select throws_ok($$select api.request_report(pg_temp.report(9), 'gpx', '[]')$$, 'SR018', null, 'parameters must be an object');
select throws_ok($$select api.request_report(pg_temp.report(9), 'gpx', '{"journey_id": 7}')$$, 'SR018', null, 'journey_id must be a UUID');
select throws_ok($$select api.request_report(pg_temp.report(9), 'route_safety')$$, 'SR018', null, 'a route_safety report needs an array of routes');
select throws_ok(
    $$select api.request_report(pg_temp.report(9), 'route_safety', '{"routes": ["x"], "with_walks": "no"}')$$,
    'SR018', null, 'with_walks must be a boolean'
);
select throws_ok(
    $$select api.request_report(pg_temp.report(9), 'route_safety', '{"routes": []}')$$, 'SR018', null, 'an empty list of routes is rejected'
);
select throws_ok(
    $$select api.request_report(pg_temp.report(9), 'route_safety', json_build_object('routes', array_fill(''::text, '{501}'))::jsonb)$$,
    'SR018', null, 'too many routes are rejected'
);
select is(
    (api.request_report(pg_temp.report(2), 'route_safety', '{"routes": [{"route": "x"}, {"route": "y"}]}') ->> 'total'), '2',
    'a report on two routes has the progress total 2'
);
select lives_ok($$select api.request_report(pg_temp.report(3), 'export')$$, 'an export needs no parameters');
select throws_ok($$select api.report_content(pg_temp.report(1))$$, 'SR111', null, 'an unfinished report has no content');
reset role;
select results_eq(
    $$select t.* from generate_series(1, 3) as n cross join lateral pg_temp.tasks_of(pg_temp.report(n)) as t$$,
    $$values ('bulk', 'journey_report'), ('bulk', 'route_safety_bulk'), ('bulk', 'export')$$,
    'each report is queued once, on the bulk queue'
);

-- A worker claims a report and dies, and another worker takes over.
select isnt(pg_temp.claim(1, pg_temp.report(1)), null, 'a worker can claim a report');
select is(pg_temp.as_worker(format('select tasks.claim_report(%L)', pg_temp.report(1))), null, 'a claimed report cannot be claimed again during its lease');
update core.reports set claimed_until = clock_timestamp()
where report_id = pg_temp.report(1);
select isnt(pg_temp.claim(2, pg_temp.report(1)), null, 'another worker claims the report after the lease expires');
select is(
    pg_temp.as_worker(format('select tasks.finish_report(%L, %L, %L)', pg_temp.claim_of(1), 'text/plain', 'late')),
    'false', 'the first worker''s late result is rejected'
);
select throws_ok(
    format('select pg_temp.as_worker(%L)', format('select tasks.report_facts(%L)', pg_temp.claim_of(2))),
    'SR021', null, 'report_facts raises an error for a walk without positions'
);
reset role;
update core.reports set error = 'This will be retried.'
where report_id = pg_temp.report(1);
select is(
    pg_temp.as_worker(format('select tasks.finish_report(%L, %L, %L)', pg_temp.claim_of(2), 'text/plain', 'done')),
    'true', 'the second worker finishes the report'
);
select is_empty($$select from core.reports where state = 'ready' and error is not null$$, 'a ready report has no error');
select is(pg_temp.as_worker(format('select tasks.claim_report(%L)', pg_temp.report(1))), null, 'a finished report cannot be claimed');

-- A postponed report is retried, and one that never finishes is marked as failed.
select pg_temp.claim(3, pg_temp.report(3));
select is(
    pg_temp.as_worker(format('select tasks.fail_report(%L, %L, %L)', pg_temp.claim_of(3), 'upkeep', '1 minute')),
    'true', 'a worker can postpone a report'
);
select is((select count(*) from pg_temp.tasks_of(pg_temp.report(3))), 2::bigint, 'a postponed report is queued again');
select is(pg_temp.as_worker(format('select tasks.claim_report(%L)', pg_temp.report(3))), null, 'a postponed report cannot be claimed early');
update core.reports set claimed_until = null, attempts = 3
where report_id = pg_temp.report(3);
select is(pg_temp.as_worker(format('select tasks.claim_report(%L)', pg_temp.report(3))), null, 'a report that has had three attempts cannot be claimed again');

-- If the broker loses a report's task, a periodic sweep queues the report again.
delete from pgmq.q_bulk;
update core.reports set nudged_at = clock_timestamp() - interval '2 minutes';
select is(pg_temp.as_worker('select tasks.sweep_reports()'), '1', 'the sweep queues a report again if its task was lost');
select is(pg_temp.as_worker('select tasks.sweep_reports()'), '0', 'the sweep requeues a report at most once a minute');

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    api.report_content(pg_temp.report(1))::jsonb - 'file_name', '{"media_type": "text/plain", "base64": "ZG9uZQ=="}',
    'the walker gets the finished content'
);
select is(
    (select json_agg(r ->> 'state' order by r ->> 'report_id') from json_array_elements(api.my_reports()) as r)::text,
    '["ready", "queued", "failed"]', 'my_reports shows the state of each report'
);
select lives_ok($$select api.remove_report(pg_temp.report(1))$$, 'the walker can remove a report');
select throws_ok($$select api.report_status(pg_temp.report(1))$$, 'SR100', null, 'a removed report is not found');

reset role;
insert into core.reports (report_id, user_id, kind, parameters, total)
select
    gen_random_uuid(),
    '00000000-0000-4000-8000-000000000001',
    'export',
    '{}',
    1
from generate_series(1, 48);
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select throws_ok($$select api.request_report(pg_temp.report(9), 'export')$$, 'SR097', null, 'a user can keep at most 50 reports');
