create or replace function core.leave_out_rows(p_load core.crime_loads) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
with gone as (
    delete from core.crime_candidates as c where c.reason in ('no crime', 'repeat') returning c.reason
)

update core.crime_files as f
set left_out = (select coalesce(jsonb_object_agg(r.reason, r.rows), '{}') from (select g.reason, count(*) as rows from gone as g group by 1) as r)
where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
$$;

comment on function core.leave_out_rows(core.crime_loads) is
'Deletes and counts the rows of core.crime_candidates that are no crimes or repeat another, because they do not belong in the quarantine. Call it after core.settle_missing_crimes, which needs them to remove what an earlier import has stored of them.';
