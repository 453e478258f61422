-- The file of a superseded archive is deleted, so a new archive may supersede only those whose rows it holds.
select plan(5);

create function pg_temp.record(p_file text, p_replaced text default null) returns bigint language sql as $$
select core.record_archive(
    'core.journey_points', '2020-03-04Z', '2020-03-05Z', p_file, 'digest', 1, '{"a": 2, "b": 3}', 7,
    (select archive_id from core.partition_archives where file_name = p_replaced)
)
$$;
create function pg_temp.superseded_by(p_file text) returns setof text language sql as $$
select a.file_name from core.partition_archives as a
inner join core.partition_archives as n on n.archive_id = a.superseded_by
where n.file_name = p_file
$$;

insert into
    core.partition_archives (
        parent, lower_bound, upper_bound, file_name, file_digest, file_bytes, row_count, leaf_rows,
        dropped_at, restored_at, restored_as, keep_until
    )
select
    a.parent::regclass,
    a.day::timestamptz,
    a.day::timestamptz + interval '1 day',
    a.file_name,
    'digest',
    1,
    1,
    '{}',
    a.dropped_at,
    a.restored_at,
    a.restored_as::regclass,
    a.restored_at + interval '7 days'
from (
    values
    ('never dropped', 'core.journey_points', '2020-03-04Z', null, null, null),
    ('restored', 'core.journey_points', '2020-03-04Z', now(), now(), null),
    ('dropped', 'core.journey_points', '2020-03-04Z', now(), null, null),
    ('restored beside', 'core.journey_points', '2020-03-04Z', now(), now(), 'core.regions'),
    ('other day', 'core.journey_points', '2020-03-05Z', null, null, null),
    ('other set', 'core.crime_data', '2020-03-04Z', null, null, null)
) as a (file_name, parent, day, dropped_at, restored_at, restored_as);

select pg_temp.record('new');
select bag_eq(
    $$select pg_temp.superseded_by('new')$$, array['never dropped', 'restored'],
    'an archive supersedes those whose rows are in its period'
);
select is(row_count, 5::bigint, 'its rows are those of all leaves')
from core.partition_archives
where file_name = 'new';

select pg_temp.record('rewritten', 'restored beside');
select bag_eq(
    $$select pg_temp.superseded_by('rewritten')$$, array['restored beside'],
    'a rewritten archive supersedes only its original'
);
select results_eq(
    $$select dropped_at, restored_at, restored_as, keep_until from core.partition_archives
      where file_name = 'rewritten'$$,
    $$values (now(), now(), 'core.regions'::regclass, now() + interval '7 days')$$,
    'it takes over the state of its original'
);

select pg_temp.record('newest');
select bag_eq(
    $$select pg_temp.superseded_by('newest')$$, array['new'], 'an archive that is superseded keeps its successor'
);
