create or replace function core.compare_feed_changes(
    p_city_id integer, p_publisher text, p_whole_digest text, p_file_digest text, p_withdrawn bigint, p_added bigint,
    p_intent text default null
) returns core.crime_loads
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = 'off'
-- This SET clause makes PostgreSQL restore DateStyle on return.
set datestyle = 'ISO, MDY'
as $$
declare
    v_city constant core.cities := (select c from core.cities as c where c.city_id = p_city_id);
    v_file core.crime_files := (select f from core.crime_files as f where f.city_id = p_city_id and f.file_digest = p_whole_digest);
    v_load core.crime_loads;
begin
    select l.* into v_load
    from core.crime_loads as l
    where l.city_id = p_city_id and l.file_digest = p_whole_digest and l.publisher = p_publisher
    order by l.load_id desc limit 1;
    if not found or v_file.placeholders is null or exists (
        -- Another file has changed the feed's crimes, so they no longer match its last download.
        select from core.crime_loads as l
        where l.city_id = p_city_id and l.source = v_load.source and l.load_id > v_load.load_id
            and l.file_name <> v_load.file_name and l.rows_replaced + l.rows_removed > 0
    ) then
        return null;
    end if;
    v_load.file_digest := p_file_digest;
    v_load.loaded_at := now();

    perform core.drop_unrelated_rows((v_load.columns ->> 'id')::integer, p_withdrawn, p_added);
    analyze core.crime_staging;
    if v_file.is_day_first is null and exists (select from core.short_dates((v_load.columns ->> 'time')::integer)) then
        return null;
    end if;
    perform set_config('datestyle', case when v_file.is_day_first then 'ISO, DMY' else 'ISO, MDY' end, true);
    perform core.parse_crimes(v_city, v_load, v_file, p_tolerates_bad_times => true);
    analyze core.crime_candidates;
    perform core.mark_non_crimes(v_load);
    perform core.reject_known_placeholders(v_file.placeholders);
    -- A new mark of placeholders is judged by all rows.
    if core.placeholder_marks(v_load) <> '[]' then
        return null;
    end if;

    -- Only all rows can show what a new source covers, or one that resumes after a gap.
    if exists (
        select from core.crime_candidates as c
        left join core.crime_coverage as v on v.source = c.source and v.city_id = p_city_id
        where c.action = 'loaded' and (c.published_at < upper(v.covered_period) + interval '28 days') is not true
    ) then
        return null;
    end if;
    if not core.withdraw_feed_rows(v_load, p_withdrawn, p_added) then
        return null;
    end if;
    perform core.coarsen_crime_times(v_file.time_unit, v_city.time_zone);

    v_file.file_digest := p_file_digest;
    v_file.read_at := clock_timestamp();
    v_file.notes := '{}';
    v_file.examples := core.reject_examples(v_load);
    delete from core.crime_files as f where f.city_id = p_city_id and f.file_digest = p_file_digest;
    insert into core.crime_files (
        city_id, file_digest, read_at, is_day_first, has_hours, empty_clocks, notes, examples, placeholders, time_unit,
        left_out
    )
    select
        v_file.city_id, v_file.file_digest, v_file.read_at, v_file.is_day_first, v_file.has_hours, v_file.empty_clocks,
        v_file.notes, v_file.examples, v_file.placeholders, v_file.time_unit, v_file.left_out;
    perform core.mark_private_crimes(v_load);
    perform core.match_crimes();
    if not core.follow_feed_corrections() then
        return null;
    end if;
    if core.settle_missing_crimes(v_load, p_intent, '[]') is not null then
        return null;
    end if;
    perform core.leave_out_rows(v_load);
    return v_load;
end
$$;

comment on function core.compare_feed_changes(integer, text, text, text, bigint, bigint, text) is
'Does the work of core.compare_crime_file for the changed months of a feed. core.crime_staging holds, numbered from 1, the p_withdrawn rows that the feed no longer has, its p_added new rows, and the other rows of those months. A correction is one withdrawn and one new row. So few rows show neither placeholders nor the order of dates, so they are read as the whole download p_whole_digest was. Returns the argument of core.store_feed_changes, or null if the caller must roll back and import all rows.';
