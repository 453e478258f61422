create or replace function core.keep_missing_crimes(p_load core.crime_loads) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set work_mem = '64MB'
as $$
declare
    v_since timestamptz;
    v_until timestamptz;
begin
    select min(c.stood_at), max(c.stood_at) into v_since, v_until
    from core.crime_candidates as c where c.action = 'removed';
    if v_since is null then
        return;
    end if;

    with missing as (
        select
            d.source, d.source_id, regexp_replace(d.source_id, '@[^@]*$', '') as id,
            c.published_at, d.cell, lower(d.published_category) as kind,
            date_trunc('minute', d.occurred_at) as minute,
            case when d.time_precision <> 'exact' then st_geohash(d.geom, 8) else d.cell end as place
        from core.crime_candidates as c
        inner join core.crime_data as d
            on d.cell = c.stood_in and d.occurred_at = c.stood_at and d.source = c.source and d.source_id = c.source_id
        where c.action = 'removed' and d.occurred_at between v_since and v_until
    ),
    -- Count a crime as present if the file has it under another id, for example after a spreadsheet has reformatted the
    -- ids.
    renamed as (
        select distinct
            c.source, lower(c.published_category) as kind,
            date_trunc('minute', c.occurred_at) as minute,
            case when c.time_precision <> 'exact' then st_geohash(c.geom, 8) else c.cell end as place
        from core.crime_candidates as c
        where c.action = 'loaded'
    ),
    -- Also count it as present if the file has its id in another month, as happens after the date order or the time
    -- zone was corrected.
    moved as (
        select distinct c.source, regexp_replace(c.source_id, '@[^@]*$', '') as id
        from core.crime_candidates as c
        where c.action in ('loaded', 'rejected')
    ),
    standing as (
        select
            m.source, m.source_id, m.published_at, m.cell, m.kind,
            r.source is not null or o.source is not null as is_held
        from missing as m
        left join renamed as r using (source, kind, minute, place)
        left join moved as o using (source, id)
        union all
        select c.source, c.source_id, c.published_at, c.cell, lower(c.published_category), true
        from core.crime_candidates as c
        where c.action in ('replaced', 'unchanged')
    ),
    counted as (
        select
            s.source, s.source_id,
            s.published_at between
                min(s.published_at) filter (where s.is_held) over of_source
                and max(s.published_at) filter (where s.is_held) over of_source as is_between,
            count(*) filter (where s.is_held) over around as held_around,
            count(*) filter (where not s.is_held) over around as missing_around,
            count(*) filter (where s.is_held) over of_kind as held_of_kind,
            count(*) filter (where not s.is_held) over of_kind as missing_of_kind,
            count(*) filter (where s.is_held) over of_place as held_of_place,
            count(*) filter (where not s.is_held) over of_place as missing_of_place
        from standing as s
        window
            of_source as (partition by s.source),
            of_kind as (partition by s.source, s.kind),
            of_place as (partition by s.source, s.cell),
            around as (
                partition by s.source, date_trunc('month', s.published_at, p_load.time_zone)
                order by s.published_at, s.source_id rows between 10 preceding and 10 following
            )
    )
    update core.crime_candidates as c set action = 'kept'
    from counted as n
    where c.action = 'removed' and c.source = n.source and c.source_id = n.source_id
        and not coalesce(
            n.is_between
            and n.held_around >= 2 * n.missing_around
            and (n.missing_of_kind <= 2 or n.held_of_kind >= 9 * n.missing_of_kind)
            and (n.missing_of_place <= 2 or n.held_of_place >= 9 * n.missing_of_place),
            false
        );

    update core.crime_files as f set notes = f.notes || core.kept_crimes_in_words(p_load.time_zone)
    where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
        and exists (select from core.crime_candidates as c where c.action = 'kept');
    delete from core.crime_candidates as c where c.action = 'kept';
end
$$;

comment on function core.keep_missing_crimes(core.crime_loads) is
'Stops the import of a partial extract from deleting stored crimes. A stored crime that is missing from the file is deleted only if three conditions hold. (1) The file still has stored crimes from both before and after it. (2) The file still has two thirds of the 20 stored crimes nearest to it in time. (3) At most two, or 10 %, of the stored crimes with the same published name are missing, and the same is true of those in the same geohash cell. The function adds a note to the import summary that says how many crimes were kept.';
