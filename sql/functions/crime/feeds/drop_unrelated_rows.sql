create or replace function core.drop_unrelated_rows(p_id_column integer, p_withdrawn bigint, p_added bigint) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
with ids as materialized (
    select
        array_agg(s.ctid) as row_ids,
        min(s.line_number) > p_withdrawn + p_added as is_unchanged,
        count(*) filter (where s.line_number <= p_withdrawn)
        > count(*) filter (where s.line_number - p_withdrawn between 1 and p_added) as has_lost_rows
    from core.crime_staging as s
    group by coalesce(nullif(core.trim_field(s.fields[p_id_column]), ''), s.fields::text) collate "C"
)
delete from core.crime_staging as s
where s.ctid = any(array(select unnest(i.row_ids) from ids as i where i.is_unchanged))
    and not exists (select from ids as i where i.has_lost_rows)
$$;

comment on function core.drop_unrelated_rows(integer, bigint, bigint) is
'Deletes the staged rows that core.compare_feed_changes need not parse. Rows that share their id with a changed row stay, because they are numbered together. If a crime has vanished, all rows stay, because core.settle_missing_crimes judges by them.';
