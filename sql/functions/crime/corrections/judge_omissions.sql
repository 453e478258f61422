create or replace function core.judge_omissions(p_load core.crime_loads)
returns table (source text, source_id text, fate text, looks_withdrawn boolean, is_expected boolean)
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    -- A month is whole if the file has more than this share of its stored crimes, and repeats one.
    v_whole_month constant numeric := 0.5;
    -- A crime is compared with this many before it and after it. A file that changes all it has needs as many.
    v_neighbours constant integer := 10;
    -- Withdrawals are scattered, so the file has this many neighbours for each one that it omits.
    v_held_around constant integer := 2;
    -- A file that omits more than a few, and over one in ten, of a kind or a geohash cell is not meant to have them.
    v_few constant integer := 2;
    v_held_of_group constant integer := 9;
    -- A file of changes that is imported twice repeats stored crimes too, but that does not make it a whole file.
    v_is_imported_again constant boolean := p_load.file_digest is not distinct from (
        select l.file_digest from core.crime_loads as l
        where l.city_id = p_load.city_id and l.publisher = p_load.publisher order by l.load_id desc limit 1
    );
begin
    return query
    with missing as materialized (
        select * from core.missing_crimes()
    ),

    stored as (
        select m.*, m.fate <> 'omitted' as is_held, m.fate = 'rewritten' as is_repeated
        from missing as m
        where m.fate <> 'corrected'
        union all
        select
            c.source, c.source_id, c.published_at, c.cell, lower(c.published_category) as kind, null as fate,
            true as is_held, c.action = 'unchanged' as is_repeated
        from core.crime_candidates as c
        where c.action in ('replaced', 'unchanged')
    ),

    -- A file may have some months whole and only the changes of others, so the two groups are counted apart.
    grouped as (
        select
            s.*,
            bool_or(s.is_repeated) over of_month and avg(s.is_held::integer) over of_month > v_whole_month as is_whole
        from stored as s
        window of_month as (partition by s.source, date_trunc('month', s.published_at, p_load.time_zone))
    ),

    counted as (
        select
            g.source, g.source_id, g.fate, g.is_whole,
            g.published_at between min(g.published_at) filter (where g.is_held) over of_source
            and max(g.published_at) filter (where g.is_held) over of_source as is_between,
            count(*) filter (where g.is_repeated and not v_is_imported_again) over around as repeated_around,
            count(*) filter (where g.is_held) over around as held_around,
            count(*) filter (where not g.is_held) over around as omitted_around,
            count(*) filter (where g.is_held) over of_kind as held_of_kind,
            count(*) filter (where not g.is_held) over of_kind as omitted_of_kind,
            count(*) filter (where g.is_held) over of_cell as held_of_cell,
            count(*) filter (where not g.is_held) over of_cell as omitted_of_cell
        from grouped as g
        window
            of_source as (partition by g.source),
            of_kind as (partition by g.source, g.is_whole, g.kind),
            of_cell as (partition by g.source, g.is_whole, g.cell),
            around as (
                partition by g.source, date_trunc('month', g.published_at, p_load.time_zone)
                order by g.published_at, g.source_id rows between v_neighbours preceding and v_neighbours following
            )
    )

    select
        n.source, n.source_id, n.fate,
        n.is_between is true
        and (n.repeated_around > 0 or n.held_around >= v_neighbours)
        and n.held_around >= v_held_around * n.omitted_around
        and (n.omitted_of_kind <= v_few or n.held_of_kind >= v_held_of_group * n.omitted_of_kind)
        and (n.omitted_of_cell <= v_few or n.held_of_cell >= v_held_of_group * n.omitted_of_cell) as looks_withdrawn,
        n.is_whole and n.held_of_kind > 0 and n.held_of_cell > 0 as is_expected
    from counted as n
    where n.fate = 'omitted'
    union all
    select m.source, m.source_id, m.fate, m.fate = 'hidden' as looks_withdrawn, m.fate = 'hidden' as is_expected
    from missing as m
    where m.fate <> 'omitted';
end
$$;

comment on function core.judge_omissions(core.crime_loads) is
'Returns core.missing_crimes with two judgements. An omitted crime looks withdrawn if the file has nearly all the '
'others of its time, kind and place, so an extract or a file of late reports withdraws nothing. It is expected if the '
'file has most of its month, and any of its kind and place. A hidden crime is both.';
