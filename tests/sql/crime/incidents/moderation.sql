-- Moderation of people's incident reports: what moderators see, and the effect of their decisions.
select plan(31);

select tests.add_streets();
insert into core.users (user_id, phone, phone_verified_at, password_hash, language, created_at)
select
    ('00000000-0000-4000-8000-00000000000' || n)::uuid,
    '+3519900000' || n,
    now(),
    '$argon2id$',
    'en',
    now() - interval '1 month'
from generate_series(1, 6) as n;

create function pg_temp.report(p_n integer) returns uuid language sql immutable as $$
select ('00000000-0000-7000-8000-0000000003' || lpad(p_n::text, 2, '0'))::uuid
$$;
-- Sends report number p_n as person number p_person, for a position p_x metres east of the town's centre. Reports that
-- are 1,000 m apart count as being about different places.
create function pg_temp.send(p_n integer, p_person integer, p_x float8, p_note text default null) returns void language sql as $$
select tests.authenticate_as(('00000000-0000-4000-8000-00000000000' || p_person)::uuid);
select api.report_incident(
    pg_temp.report(p_n), 'followed', st_x(tests.town_point(p_x, 0)), st_y(tests.town_point(p_x, 0)), now(), p_note);
select set_config('role', 'none', true);
$$;
create function pg_temp.doubts(p_n integer) returns text[] language sql as $$
select r.doubts from ops.incident_reports as r where r.report_id = pg_temp.report(p_n)
$$;
create function pg_temp.decide(p_n integer[], p_state text, p_reason text default null) returns bigint language sql as $$
select count(*) from ops.decide_incidents(array(select pg_temp.report(u) from unnest(p_n) as u), p_state, p_reason, 'kim')
$$;
create function pg_temp.mine(p_n integer) returns jsonb language sql as $$
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select r::jsonb from json_array_elements(api.my_incident_reports()) as r where r ->> 'report_id' = pg_temp.report(p_n)::text
$$;

select pg_temp.send(1, 1, 0, 'He came out of the park and followed me home.');
select pg_temp.send(2, 1, 1000);
select pg_temp.send(3, 2, 60);
select pg_temp.send(4, 3, 120);
update core.incident_reports as r set reported_at = now() - make_interval(mins => 10 - right(r.report_id::text, 1)::integer);

set local session authorization operator;
select results_eq(
    $$select r.report_id, r.group_id from ops.incident_reports as r order by r.group_since, r.group_id, r.reported_at$$,
    $$select pg_temp.report(a), pg_temp.report(b) from (values (1, 1), (3, 1), (4, 1), (2, 2)) as t (a, b)$$,
    'reports are listed oldest first, grouped with those nearby'
);
select is(pg_temp.doubts(1), '{}', 'an ordinary report has no doubts (signs of abuse)');
select throws_ok($$select user_id from ops.incident_reports$$, '42703', null, 'operators cannot see who reported an incident');
select throws_ok($$select * from core.incident_reports$$, '42501', null, 'operators cannot read the underlying table');
select is(ops.crimes_around_incident(pg_temp.report(1))::text, null, 'crimes_around_incident returns null where there is no police data');
reset session authorization;

-- Signs of abuse are shown to moderators in a report's column "doubts".
select pg_temp.send(5, 7, 1500);
select is(pg_temp.doubts(5), array['the person has been here for less than a week'], 'a report from a new account raises a doubt');
select pg_temp.send(6, 4, 2000, 'he came out of the park -- and followed me HOME');
select is(pg_temp.doubts(6), array['another report has the same note'], 'a note that another person also sent raises a doubt');
select is(pg_temp.doubts(1), array['another report has the same note'], 'the doubt about a repeated note applies to the first report too');
select pg_temp.send(7, 5, 130);
select is(pg_temp.doubts(4), '{}', 'four reports at one place raise no doubt');
select pg_temp.send(8, 6, 140);
select is(pg_temp.doubts(4), array['5 or more incidents were reported near it within a day'], 'five reports at one place raise a doubt');
select pg_temp.send(n, 2, -400 * (n - 8)) from generate_series(9, 11) as n;
select is(pg_temp.doubts(10), array['the person has reported more than 3 incidents within a day'], 'many reports by one person raise a doubt');

-- Decisions.
set local session authorization operator;
select throws_ok($$select pg_temp.decide('{1}', 'refused')$$, '22023', null, 'a refusal needs a reason');
select throws_ok($$select pg_temp.decide('{1}', 'refused', E' \n')$$, '22023', null, 'a blank reason is rejected');
select throws_ok($$select pg_temp.decide('{1}', 'withdrawn')$$, '22023', null, 'a moderator cannot withdraw a report');
select throws_ok($$select pg_temp.decide('{1,99}', 'accepted')$$, 'SR163', null, 'a decision on several reports fails as a whole if one id is unknown');
select is(pg_temp.decide('{1,3}', 'accepted'), 2::bigint, 'two reports can be accepted at once');
select is(pg_temp.decide('{1,3}', 'accepted'), 0::bigint, 'accepting the same reports again changes nothing');
select is(pg_temp.decide('{1}', 'refused', 'This street is not in the city.'), 1::bigint, 'an accepted report can be refused later');
select is(
    (
        select array_agg(d ->> 'state' || ' by ' || (d ->> 'by') || coalesce(': ' || (d ->> 'reason'), ''))
        from ops.incident_reports as r cross join lateral jsonb_array_elements(r.decisions) as d
        where r.report_id = pg_temp.report(1)
    ),
    array['accepted by kim', 'refused by kim: This street is not in the city.'],
    'each decision is kept'
);
reset session authorization;
select is(
    pg_temp.mine(1) - '{lon,lat,note,occurred_at,reported_at,decided_at}'::text[],
    '{"report_id": "00000000-0000-7000-8000-000000000301", "kind": "followed", "state": "refused",
      "reason": "This street is not in the city."}',
    'the reporter sees the reason for a refusal'
);
reset role;
select results_eq(
    $$select r.expires_at from core.incident_reports as r where r.report_id = pg_temp.report(1)$$,
    $$select now() + interval '30 days'$$, 'a refused report is kept for 30 days'
);
select is(pg_temp.decide('{1}', 'waiting'), 1::bigint, 'a decision can be undone');
select is(pg_temp.mine(1) ->> 'state', 'waiting', 'after a decision is undone, the reporter sees the report as waiting again');
reset role;

-- Report 1 is waiting again after three decisions, and report 2 has had none.
create function pg_temp.decide_seen(p_n integer[], p_state text, p_seen integer[]) returns bigint language sql as $$
select count(*) from ops.decide_incidents(
    array(select pg_temp.report(u) from unnest(p_n) as u), p_state, 'Thank you.', 'lee', p_seen)
$$;
select throws_ok(
    $$select pg_temp.decide_seen('{2,1}', 'accepted', '{0,0}')$$, 'SR155', null,
    'decisions that a moderator has not seen stop his own, even if the state is the same again'
);
select throws_ok(
    $$select pg_temp.decide_seen('{2,1}', 'accepted', '{0}')$$, 'SR018', null, 'each report needs its count'
);
select throws_ok(
    $$select pg_temp.decide_seen('{2,1}', 'accepted', '{0,null}')$$, 'SR018', null, 'null is no count'
);
select is(pg_temp.decide_seen('{2,1}', 'accepted', '{0,3}'), 2::bigint, 'he decides once he has seen them all');
select is(pg_temp.decide_seen('{2,1}', 'accepted', '{0,3}'), 0::bigint, 'his retry is no conflict');
select pg_temp.decide('{1,2}', 'waiting');

-- The reporter's data is exported and then erased.
set local role saferoute_owner;
select results_eq(
    $$select e::jsonb #>> '{properties,kind}', e::jsonb -> 'properties' ? 'decisions'
      from core.export_user_data('core.incident_reports', 'user_id', '00000000-0000-4000-8000-000000000001') as t (e)$$,
    $$values ('followed', false), ('followed', false)$$,
    'an export has the person''s reports, without the moderators'' decisions'
);
select is(
    (
        select e.removed from core.erase_user('00000000-0000-4000-8000-000000000001') as e
        where e.relation = 'core.incident_reports'::regclass
    ), 2::bigint, 'an erasure removes the reports of a person'
);
reset role;
select is((select count(*) from ops.incident_reports), 9::bigint, 'an erasure keeps the reports of other people');
