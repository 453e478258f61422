create or replace function core.pair_edition(p_load core.crime_loads)
returns table (
    source text, source_id text, side text, local_time timestamp, time_precision text, category text, name text,
    geom geometry, is_inside boolean, evidence text, is_paired_by_kind boolean, is_retimed boolean
)
language sql stable strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with recursive attempts as (
    -- A crime that the file repeats is paired before the first trial.
    select
        s.*, 0 as trial, 'certain' as evidence, true as is_by_kind, false as is_retimed, s.side = 'both' as is_paired
    from core.edition_sides(p_load) as s
    union all
    select
        a.source, a.source_id, a.side, a.local_time, a.time_precision, a.category, a.name, a.geom, a.is_inside,
        t.trial, t.evidence, t.is_by_kind,
        min(a.local_time) over alike < max(a.local_time) over alike as is_retimed,
        count(*) filter (where a.side = 'stored') over alike = count(*) filter (where a.side = 'file') over alike
        -- Crimes without a time of day all seem to share the minute of midnight.
        and (t.same_time <> 'minute' or every(a.time_precision = 'exact') over alike) as is_paired
    from attempts as a inner join core.edition_trials() as t on a.trial + 1 = t.trial
    where not a.is_paired
    window alike as (
        partition by
            round(st_x(a.geom) / t.square_degrees), round(st_y(a.geom) / t.square_degrees),
            date_trunc(t.same_time, a.local_time), a.source, case when t.is_by_kind then a.category end
    )
)

select
    a.source, a.source_id, a.side, a.local_time, a.time_precision, a.category, a.name, a.geom, a.is_inside,
    case when a.is_paired then a.evidence end as evidence, a.is_paired and a.is_by_kind as is_paired_by_kind,
    a.is_retimed
from attempts as a
where a.is_paired or a.trial = (select max(t.trial) from core.edition_trials() as t)
$$;

comment on function core.pair_edition(core.crime_loads) is
'Runs core.edition_trials on core.edition_sides, and returns each crime once, with the outcome of its last trial.';
