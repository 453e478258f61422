create or replace function core.note_unsettled_ids(p_load core.crime_loads) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with ids as materialized (
    select
        c.source, core.publishers_id(c.source_id) as id,
        bool_or(c.action = 'loaded') and (
            bool_or(c.reason = 'no crime') or min(c.occurred_at) < max(c.occurred_at)
            or min(st_x(c.geom)) < max(st_x(c.geom)) or min(st_y(c.geom)) < max(st_y(c.geom))
        ) as has_versions
    from core.crime_candidates as c
    where c.action <> 'rejected' or c.reason = 'no crime'
    group by c.source, core.publishers_id(c.source_id)
),

findings as (
    select
        i.id,
        'Ids that this file has in several versions: %s, such as %L. We cannot tell whether one row corrects '
        || 'another, so each row that names a crime counts' as sentence
    from ids as i where i.has_versions
    union all
    select
        d.id,
        'Rejected rows with the id of a stored crime: %s, such as %L. That crime stays as it was, unless you fix and '
        || 'replay the row' as sentence
    from core.damaged_ids(p_load) as d
    where (
        select bool_and(k.source_id not like '%#fixed%') from core.crime_key as k
        where core.publishers_id(k.source_id) = d.id and k.source = d.source
    )
)

update core.crime_files as f set notes = f.notes || array(
    select format(i.sentence, count(*), min(i.id)) from findings as i group by i.sentence order by i.sentence
)
where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
$$;

comment on function core.note_unsettled_ids(core.crime_loads) is
'Adds notes to the import summary on ids whose newest version is not known, because the file has several versions '
'or only a damaged one.';
