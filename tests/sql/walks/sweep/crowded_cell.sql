-- Tests that checking or showing a walk does not read the positions of the other walkers in its cell.
select plan(3);

insert into core.journeys (journey_id, user_id, cell, started_at, origin, points_from, points_until, cells)
select
    md5(n::text)::uuid,
    md5(n::text)::uuid,
    'dqcjr',
    now(),
    st_point(-77.03, 38.9, 4326),
    now() - interval '1 day',
    now() + interval '1 day',
    '{dqcjr}'
from generate_series(1, 200) as n;
create function pg_temp.store(p_ago_s integer) returns void language sql as $$
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select j.journey_id, now() - p_ago_s * interval '1 second', j.cell, j.user_id, j.origin from core.journeys as j
$$;
-- The statistics are older than the newest positions. With this many rows, the primary key is one level deeper than
-- the index on cell and time, and so looks more expensive.
select count(pg_temp.store(n)) from generate_series(370, 200, -1) as n;
analyze core.journey_points (journey_id, recorded_at, cell);
select pg_temp.store(0);

select is(count(*), 200::bigint, 'each walk has a new position')
from core.unseen_points(array(select j.journey_id from core.journeys as j), array_fill(now() - interval '15 seconds', array[200]), now(), 10);
select is(count(core.journey_path(j, core.microseconds(now()) - 1, 'exact')), 200::bigint, 'each walk has a path') from core.journeys as j;
select cmp_ok(sum(pg_stat_get_xact_tuples_fetched(i.indexrelid)), '<', 1000.0, 'only a few rows are read for each walk')
from pg_partition_tree('core.journey_points') as t
inner join pg_index as i on t.relid = i.indrelid;
