create or replace function core.keep_missing_crimes(p_load core.crime_loads) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    v_zone constant text := p_load.time_zone;
    -- A file of changes that is imported twice repeats stored crimes too, but that does not make it a whole file.
    v_is_repeated constant boolean := p_load.file_digest is not distinct from (
        select l.file_digest from core.crime_loads as l
        where l.city_id = p_load.city_id and l.publisher = p_load.publisher order by l.load_id desc limit 1
    );
begin
    delete from core.crime_candidates as c where c.action = 'nearby';
    if not exists (select from core.crime_candidates as c where c.action = 'removed' and c.reason is null) then
        return;
    end if;

    with removed as (
        select * from core.crime_candidates where action = 'removed' and reason is distinct from 'superseded'
    ),
    missing as (
        select
            d.source, d.source_id, core.publishers_id(d.source_id) as id, st_geohash(d.geom, 8) as spot,
            c.published_at, c.stood_line, c.reason, d.cell, lower(d.published_category) as kind,
            date_trunc('minute', d.occurred_at) as minute,
            case when d.time_precision <> 'exact' then st_geohash(d.geom, 8) else d.cell end as place
        from core.crimes_in_cells(array(select stood_in from removed), array(select stood_at from removed)) as d
        inner join removed as c using (source, source_id)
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
    -- Also count it as present if the file has its id at the same spot, as happens after the date order was corrected,
    -- or in a rejected row.
    moved as (
        select c.source, core.publishers_id(c.source_id) as id, array_agg(st_geohash(c.geom, 8)) as spots, bool_or(c.action = 'rejected') as is_rejected
        from core.crime_candidates as c
        where c.action in ('loaded', 'rejected')
        group by 1, 2
    ),
    standing as (
        select
            m.source, m.source_id, m.published_at, m.stood_line, m.cell, m.kind,
            (r.source is not null or m.reason = 'rewritten' or o.is_rejected or m.spot = any(o.spots)) is true as is_held,
            r.source is not null or m.reason is not null as is_unchanged
        from missing as m
        left join renamed as r using (source, kind, minute, place)
        left join moved as o using (source, id)
        union all
        select c.source, c.source_id, c.published_at, c.stood_line, c.cell, lower(c.published_category), true, c.action = 'unchanged'
        from core.crime_candidates as c
        where c.action in ('replaced', 'unchanged')
    ),
    -- A file may have some months whole and only the changes of others, so the two groups are counted apart.
    grouped as (
        select s.*, bool_or(s.is_unchanged) over of_month and avg(s.is_held::integer) over of_month > 0.5 as is_month_whole
        from standing as s
        window of_month as (partition by s.source, date_trunc('month', s.published_at, v_zone))
    ),
    -- A stored crime next to either end of the file shows that the file has only a part of that day or month.
    -- The old version of a replaced crime is no such neighbour.
    ends as materialized (
        select
            h.source, h.since, h.until,
            (select max(k.published_at) from core.crime_key as k where k.source = h.source and k.published_at < least(h.since, o.since)) as earlier,
            (select min(k.published_at) from core.crime_key as k where k.source = h.source and k.published_at > greatest(h.until, o.until)) as later
        from (select s.source, min(s.published_at), max(s.published_at) from standing as s where s.is_held group by 1) as h (source, since, until)
        left join (
            select k.source, min(k.published_at), max(k.published_at)
            from core.keys_of_imported_ids() as k inner join core.crime_candidates as c using (source, source_id)
            where c.action = 'replaced'
            group by k.source
        ) as o (source, since, until) on o.source = h.source
    ),
    counted as (
        select
            s.source, s.source_id, s.is_held,
            -- A cut-off download lacks the last lines of its earlier edition.
            s.stood_line > max(s.stood_line) filter (where s.is_held) over (partition by s.source) as is_last,
            s.published_at between e.since and e.until as is_between, s.published_at in (e.since, e.until) as is_at_end,
            date_trunc('day', s.published_at, v_zone) in (date_trunc('day', e.earlier, v_zone), date_trunc('day', e.later, v_zone)) as is_day_cut,
            date_trunc('month', s.published_at, v_zone) in (date_trunc('month', e.earlier, v_zone), date_trunc('month', e.later, v_zone)) as is_month_cut,
            count(*) filter (where s.is_unchanged and not v_is_repeated) over around as repeated_around,
            count(*) filter (where s.is_held) over around as held_around,
            count(*) filter (where not s.is_held) over around as missing_around,
            count(*) filter (where s.is_held) over of_kind as held_of_kind,
            count(*) filter (where not s.is_held) over of_kind as missing_of_kind,
            count(*) filter (where s.is_held) over of_place as held_of_place,
            count(*) filter (where not s.is_held) over of_place as missing_of_place
        from grouped as s left join ends as e on e.source = s.source
        window
            of_kind as (partition by s.source, s.is_month_whole, s.kind),
            of_place as (partition by s.source, s.is_month_whole, s.cell),
            around as (
                partition by s.source, date_trunc('month', s.published_at, v_zone)
                order by s.published_at, s.source_id rows between 10 preceding and 10 following
            )
    ),
    judged as (
        select n.source, n.source_id, n.is_month_cut and not n.is_held as is_doubtful, coalesce(
            n.is_between
            and case
                when n.is_held then true
                when n.is_last and not p_load.columns ? 'id' or n.is_day_cut or n.is_month_cut and n.is_at_end then false
                when n.is_month_cut then 2 * n.repeated_around >= greatest(10, n.held_around)
                else n.repeated_around > 0 or n.held_around >= 10
            end
            and n.held_around >= 2 * n.missing_around
            and (n.missing_of_kind <= 2 or n.held_of_kind >= 9 * n.missing_of_kind)
            and (n.missing_of_place <= 2 or n.held_of_place >= 9 * n.missing_of_place),
            false
        ) as is_withdrawn
        from counted as n
    )
    update core.crime_candidates as c set
        action = case when j.is_withdrawn then 'removed' else 'kept' end,
        reason = case when j.is_doubtful then 'doubtful' end
    from judged as j
    where c.action = 'removed' and c.reason is null and c.source = j.source and c.source_id = j.source_id;

    update core.crime_files as f set notes = f.notes || core.kept_crimes_in_words(v_zone)
    where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
        and exists (select from core.crime_candidates as c where c.action = 'kept');
    delete from core.crime_candidates as c where c.action = 'kept';
end
$$;

comment on function core.keep_missing_crimes(core.crime_loads) is
'Stops the import of a partial extract from deleting stored crimes. A stored crime that is missing from the file is deleted only if three conditions hold. (1) The file still has stored crimes from both before and after it. (2) The file still has two thirds of the 20 stored crimes nearest to it in time. (3) At most two, or 10 %, of the stored crimes with the same published name are missing, and the same is true of those in the same geohash cell. If it changes all of those that it has, they must be at least 10. A file with a part of a month must repeat half of them unchanged, and at least five, and one with a part of a day deletes nothing of that day. A file without ids spares the last lines of the earlier one. A superseded or rewritten crime is always deleted. The function adds a note to the import summary that says how many crimes were kept.';
