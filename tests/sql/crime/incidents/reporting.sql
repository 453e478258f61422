-- Reporting an incident: validation, retries, withdrawal and expiry.
select plan(30);

select tests.add_streets();
create function pg_temp.report(p_n integer) returns uuid language sql immutable as $$
select ('00000000-0000-7000-8000-0000000002' || lpad(p_n::text, 2, '0'))::uuid
$$;
create function pg_temp.send(
    p_n integer, p_kind text default 'followed', p_at timestamptz default now() - interval '1 hour', p_note text default null
) returns json language sql as $$
select api.report_incident(
    pg_temp.report(p_n), p_kind, st_x(tests.town_point(100, 10)), st_y(tests.town_point(100, 10)), p_at, p_note)
$$;

select tests.call_anonymously();
select throws_ok($$select pg_temp.send(1)$$, '42501', null, 'reporting requires signing in');

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    pg_temp.send(1, p_note => '  <b>He</b> wore a hat ')::jsonb - '{lon,lat,reported_at,occurred_at}'::text[],
    '{"report_id": "00000000-0000-7000-8000-000000000201", "kind": "followed", "state": "waiting", "reason": null,
      "note": "<b>He</b> wore a hat", "decided_at": null}',
    'a new report waits for moderation, and markup in its note stays text'
);
select is(
    pg_temp.send(1, p_note => '<b>He</b> wore a hat')::text, api.my_incident_reports() ->> 0, 'a retry returns the stored report'
);
select is(json_array_length(api.my_incident_reports()), 1, 'a retry creates no second report');
select throws_ok($$select pg_temp.send(1, 'robbed')$$, 'SR151', null, 'reusing a report''s id with different content is rejected');
select throws_like($$select pg_temp.send(2, 'bored')$$, '%does not exist%', 'an unknown kind is rejected');
select throws_ok($$select pg_temp.send(2, null)$$, 'SR150', null, 'a null kind is rejected');
select throws_ok($$select pg_temp.send(2, p_at => now() + interval '1 day')$$, 'SR152', null, 'a time in the future is rejected');
select throws_ok($$select pg_temp.send(2, p_at => now() - interval '31 days')$$, 'SR152', null, 'a time over 30 days ago is rejected');
select throws_ok($$select pg_temp.send(2, p_at => null)$$, 'SR152', null, 'a time is needed');
select throws_ok($$select pg_temp.send(2, p_at => 'infinity')$$, 'SR152', null, 'an infinite time is rejected');
select lives_ok($$select pg_temp.send(2, p_at => now() + interval '5 minutes')$$, 'a time five minutes ahead is accepted, because a phone''s clock may be fast');
select throws_ok($$select pg_temp.send(3, p_note => repeat('x', 501))$$, 'SR018', null, 'a note longer than 500 characters is rejected');
select is(
    pg_temp.send(3, p_note => E'\u001b[2Jred\u202Eder\r\n\u0007') ->> 'note', '[2Jred der',
    'control characters and Unicode text direction overrides are removed from a note'
);
select is(pg_temp.send(4, p_note => E' \n ') ->> 'note', null, 'a blank note is stored as null');
select throws_ok(
    $$select api.report_incident(pg_temp.report(5), 'robbed', st_y(tests.town_point(0, 0)), st_x(tests.town_point(0, 0)), now())$$,
    'SR014', null, 'swapped longitude and latitude are rejected'
);
select throws_ok($$select api.report_incident(pg_temp.report(5), 'robbed', 'NaN', 41, now())$$, 'SR010', null, 'NaN coordinates are rejected');
select throws_ok($$select api.report_incident(null, 'robbed', -8.6, 41.1, now())$$, 'SR018', null, 'an id is needed');

-- Another user tries to access the first user's reports.
select tests.authenticate_as('00000000-0000-4000-8000-000000000002');
select is(api.my_incident_reports()::text, '[]', 'nobody sees the reports of others');
select throws_ok($$select pg_temp.send(1)$$, 'SR151', null, 'another user cannot reuse a report''s id');
select throws_ok($$select api.withdraw_incident_report(pg_temp.report(1))$$, 'SR154', null, 'another user cannot withdraw a report');

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    api.withdraw_incident_report(pg_temp.report(1))::jsonb - '{occurred_at,reported_at,decided_at}'::text[],
    '{"report_id": "00000000-0000-7000-8000-000000000201", "kind": "followed", "state": "withdrawn", "reason": null,
      "note": null, "lon": null, "lat": null}',
    'withdrawing a report deletes its position and note'
);
select is(api.withdraw_incident_report(pg_temp.report(1)) ->> 'state', 'withdrawn', 'withdrawing twice is harmless');
select is(pg_temp.send(1) ->> 'state', 'withdrawn', 'a late retry does not revive a withdrawn report');
select throws_ok($$select api.withdraw_incident_report(null)$$, 'SR154', null, 'a null id is rejected');

select lives_ok($$select pg_temp.send(n) from generate_series(5, 10) as n$$, 'a person can send ten reports a day');
select throws_ok($$select pg_temp.send(11)$$, 'SR153', null, 'an eleventh report in a day is rejected');
select is(pg_temp.send(10) ->> 'state', 'waiting', 'a retry does not count towards the daily limit');
reset role;

-- Reports are kept no longer than needed.
select is_empty(
    $$select c.meaning from core.incident_kinds as c inner join core.crime_categories as k using (category)
      inner join core.crime_categories_of(array[c.category]) as o on o.published_category = c.category
      where o.category <> c.category or k.severity > 3$$,
    'each kind of incident has a crime category with a severity of at most 3, which crime_categories_of maps to itself'
);
update core.incident_reports set expires_at = now() - interval '1 second'
where report_id = pg_temp.report(1);
set local role worker;
select tasks.tidy(100);
reset role;
select is_empty(
    $$select from core.incident_reports as r where r.report_id = pg_temp.report(1)$$, 'an expired report is deleted'
);
