create or replace function core.follow_feed_corrections() returns boolean
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
update core.crime_candidates as r set reason = 'superseded'
where r.action = 'removed' and exists (
    select from core.crime_candidates as c
    where core.is_publishers_word(c)
        and c.source = r.source and core.publishers_id(c.source_id) = core.publishers_id(r.source_id)
);

with doubtful as materialized (
    select distinct k.source
    from core.keys_of_imported_ids() as k
    where exists (
        select from core.crime_candidates as c
        where c.action = 'loaded' and c.source = k.source and core.publishers_id(c.source_id) = k.id
    ) and not exists (select from core.crime_candidates as c where c.source = k.source and c.source_id = k.source_id)
)

select not exists (select from doubtful as d where not core.has_reused_ids(d.source));
$$;

comment on function core.follow_feed_corrections() is
'Marks a feed''s withdrawn crimes as superseded if their id is in another row. Returns false if a new row has the id '
'of a crime outside the changed months, because only all rows show whether the feed still has that crime.';
