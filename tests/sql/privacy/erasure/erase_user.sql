-- A person's data is erased in batches, and other people's rows are kept. Each erasure has a receipt, which records how
-- many rows were deleted from each table.
select plan(29);

create function tests.walk(p_user_id uuid, p_journey_id uuid) returns void
language sql volatile
as $$
select tests.authenticate_as(p_user_id);
select api.start_journey(p_journey_id, -77.03, 38.9, started_at => now() - interval '2 days');
select api.record_points(p_journey_id, (
    select json_agg(json_build_object('recorded_at', now() - n * interval '6 hours', 'lon', -77.03, 'lat', 38.9))
    from generate_series(0, 7) as n
));
select api.record_points(p_journey_id, '["no point"]');
select set_config('role', 'none', true);
$$;

create view tests.counts as
select
    t.relation::text as name,
    sum(core.count_user_rows(t.leaf, t.user_column, '00000000-0000-4000-8000-000000000001'))::integer as own,
    sum(core.count_user_rows(t.leaf, t.user_column, '00000000-0000-4000-8000-000000000002'))::integer as others
from core.user_tables() as t
where t.relation in ('core.journeys'::regclass, 'core.journey_points'::regclass, 'core.point_quarantine'::regclass)
group by t.relation;

-- Reduce a receipt's counts of deleted rows to the three tables that this test checks.
create function tests.removed(p_removed jsonb) returns jsonb
language sql immutable
as $$
select jsonb_object_agg(r.key, r.value) from jsonb_each(p_removed) as r
where r.key in ('journeys', 'journey_points', 'point_quarantine')
$$;

select tests.walk('00000000-0000-4000-8000-000000000001', '00000000-0000-7000-8000-000000000001');
select tests.walk('00000000-0000-4000-8000-000000000002', '00000000-0000-7000-8000-000000000002');

-- Copy some positions into a standalone table that simulates a detached partition, because the erasure must cover such
-- tables too.
create table core.beside (like core.journey_points);
insert into core.beside select * from core.journey_points
where recorded_at < now() - interval '36 hours';
select results_eq(
    $$select name, own, others from tests.counts order by 1$$,
    $$values ('core.journey_points', 9, 9), ('core.journeys', 1, 1), ('core.point_quarantine', 1, 1)$$,
    'both people have rows before the erasure'
);
select throws_ok($$select * from core.erase_user('00000000-0000-4000-8000-000000000001', 0)$$, '22023', null, 'a batch size of 0 is rejected');

create temporary table steps (n serial, relation regclass, leaf regclass, removed bigint);
insert into steps (relation, leaf, removed) select * from core.erase_user('00000000-0000-4000-8000-000000000001', 3);
select is((select sum(removed) from steps), 3::numeric, 'one call of erase_user deletes as many rows as its batch size');
select is((
    select own from tests.counts
    where name = 'core.journey_points'
), 6, 'positions are erased first');

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select throws_ok(
    $$select api.record_points('00000000-0000-7000-8000-000000000001', '[{"lon":1}]')$$, 'SR002', null, 'a walk that is being erased accepts no positions'
);
select throws_ok($$select api.journey_track('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'a walk that is being erased cannot be read');
select throws_ok($$select api.end_journey('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'a walk that is being erased cannot be ended');
select throws_ok(
    $$select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9, started_at => now() - interval '2 days')$$,
    'SR003', null, 'a walk that is being erased cannot be restarted'
);
select is(api.my_journeys()::text, '[]', 'a walk that is being erased is not listed');
reset role;

do $$
begin
    loop
        insert into steps (relation, leaf, removed) select * from core.erase_user('00000000-0000-4000-8000-000000000001', 3);
        exit when not found;
    end loop;
end
$$;
select results_eq(
    $$select relation::text, sum(removed)::integer from steps group by relation order by max(n)$$,
    $$values ('core.journey_points', 9), ('core.point_quarantine', 1), ('core.live_positions', 1), ('core.journeys', 1)$$,
    'positions are erased first, then quarantined points, then journeys'
);
select results_eq(
    $$select name, own, others from tests.counts order by 1$$,
    $$values ('core.journey_points', 0, 9), ('core.journeys', 0, 1), ('core.point_quarantine', 0, 1)$$,
    'the person has no rows left, and other people keep all theirs'
);
select is_empty(
    $$select leaf from steps where relation = 'core.journey_points'::regclass and leaf = relation$$,
    'positions are deleted directly from each leaf partition, so the parent table is not locked'
);

-- The receipt.
select results_eq(
    $$select tests.removed(removed), finished_at is null, user_digest from core.erasures$$,
    $$values ('{"journey_points": 9, "point_quarantine": 1, "journeys": 1}'::jsonb, true,
      encode(sha256('00000000-0000-4000-8000-000000000001'), 'hex'))$$,
    'all batches are added up in a single receipt, which is not finished yet'
);
select unalike(
    (select to_jsonb(e)::text from core.erasures as e), '%00000000-0000-4000-8000-000000000001%', 'the receipt does not contain the user id'
);
create temporary table receipts as
select core.finish_erasure(erasure_id, '0/1', '{"primary": 0}') as receipt from core.erasures;
select is(receipt ->> 'digest', core.receipt_digest(receipt), 'a receipt contains its own digest') from receipts;
select isnt(
    receipt ->> 'digest', core.receipt_digest(jsonb_set(receipt, '{removed,journeys}', '2')), 'a tampered receipt has a different digest'
) from receipts;
select is(
    core.finish_erasure((receipt ->> 'erasure_id')::uuid, '0/2', '{"primary": 1}'), receipt, 'finishing an erasure again does not change its receipt'
) from receipts;
set local timezone = 'Asia/Tokyo';
select is(core.erasure_receipt((receipt ->> 'erasure_id')::uuid), receipt, 'a receipt does not depend on the session''s time zone') from receipts;
set local timezone = 'UTC';
select is_empty($$select * from core.erase_user('00000000-0000-4000-8000-000000000001')$$, 'erasing again removes nothing');
select results_eq(
    $$select tests.removed(removed) from core.erasures where finished_at is null$$,
    $$values ('{"journey_points": 0, "point_quarantine": 0, "journeys": 0}'::jsonb)$$,
    'a repeated erasure gets its own receipt, with zero counts'
);

-- A table is restored from an archive that predates the erasure.
create table core.restored (like core.journey_points);
insert into core.restored
select (jsonb_populate_record(p, jsonb_build_object(
    'user_id', '00000000-0000-4000-8000-000000000001', 'journey_id', '00000000-0000-7000-8000-000000000001'
))).*
from core.journey_points as p;
insert into core.restored select * from core.journey_points;
select is(core.remove_erased('core.restored'), 8::bigint, 'an erased person''s rows are removed from a restored table');
select results_eq(
    $$select user_id, count(*) from core.restored group by 1$$,
    $$values ('00000000-0000-4000-8000-000000000002'::uuid, 8::bigint)$$, 'other people''s rows stay in the restored table'
);
select is(core.remove_erased('core.crime_data'), 0::bigint, 'remove_erased deletes nothing from crime_data, which has no user column');
select tests.walk('00000000-0000-4000-8000-000000000001', '00000000-0000-7000-8000-000000000003');
insert into core.restored
select * from core.journey_points
where journey_id = '00000000-0000-7000-8000-000000000003';
select is(core.remove_erased('core.restored'), 0::bigint, 'remove_erased keeps a walk that the person recorded after their erasure');

-- Orphaned rows, whose journey no longer exists.
delete from core.beside;
insert into core.beside (journey_id, recorded_at, cell, user_id, geom)
select
    gen_random_uuid(),
    now(),
    'dqcjr',
    '00000000-0000-4000-8000-000000000009',
    'srid=4326;point(-77 38.9)'
from generate_series(1, 5);
select is_empty($$select * from core.erase_user('00000000-0000-4000-8000-000000000009')$$, 'erase_user does not find orphaned positions');
select is(core.erase_leftovers('00000000-0000-4000-8000-000000000009', 'core.beside', 3), 3::bigint, 'erase_leftovers finds orphaned positions by scanning the table');
select is(core.erase_leftovers('00000000-0000-4000-8000-000000000009', 'core.beside', 3), 2::bigint, 'the next batch of erase_leftovers deletes the rest');
select is(
    (
        select removed ->> 'journey_points' from core.erasures
        where user_digest = core.user_digest('00000000-0000-4000-8000-000000000009')
    ),
    '5', 'orphaned positions are counted in the receipt'
);

-- Archive files that may hold a person's positions must be rewritten without them before the person's journeys are
-- erased.
select tests.walk('00000000-0000-4000-8000-000000000004', '00000000-0000-7000-8000-000000000004');
insert into core.partition_archives (parent, lower_bound, upper_bound, file_name, file_digest, file_bytes, row_count, leaf_rows)
values ('core.journey_points', date_trunc('day', now()), date_trunc('day', now()) + interval '1 day', 'day.dump', '', 0, 0, '{}');
select throws_ok(
    $$select * from core.erase_user('00000000-0000-4000-8000-000000000004')$$,
    '55000', null, 'journeys are not erased while an archive file for one of their days has not been rewritten'
);
