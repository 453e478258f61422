create or replace function core.missing_crimes()
returns table (source text, source_id text, published_at timestamptz, cell text, kind text, fate text)
language sql stable security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with removed as (
    select c.* from core.crime_candidates as c where c.action = 'removed'
),

-- A new edition may have rounded its positions by 50 m, so its crimes are compared on a grid ten times as wide.
editions as (
    select distinct c.source, 0.005::float8 as degrees from removed as c where c.reason = 'rewritten'
),

missing as (
    select
        c.source, c.source_id, c.published_at, c.reason, d.cell, core.publishers_id(c.source_id) as id,
        st_geohash(d.geom, 8) as spot, lower(d.published_category) as kind,
        date_trunc('minute', d.occurred_at) as minute,
        core.place_of_crime(d.geom, d.time_precision, e.degrees) as place
    from core.crimes_in_cells(array(select stood_in from removed), array(select stood_at from removed)) as d
    inner join removed as c on d.source = c.source and d.source_id = c.source_id
    left join editions as e on c.source = e.source
),

-- A new row may be a stored crime under another id, for example after a spreadsheet has reformatted the ids.
new_rows as (
    select
        c.source, lower(c.published_category) as kind, date_trunc('minute', c.occurred_at) as minute,
        core.place_of_crime(c.geom, c.time_precision, e.degrees) as place, count(*) as crimes
    from core.crime_candidates as c left join editions as e on c.source = e.source
    where c.action = 'loaded'
    group by 1, 2, 3, 4
),

-- The file may also have a crime's id in a rejected row, or at the same spot after its date order was corrected.
ids as (
    select
        c.source, core.publishers_id(c.source_id) as id,
        array_agg(st_geohash(c.geom, 8)) filter (where c.action = 'loaded') as spots,
        array_agg(c.source_id) filter (where c.reason in ('no crime', 'repeat', 'pile')) as dismissed,
        bool_or(c.reason not in ('no crime', 'repeat', 'pile')) as is_damaged
    from core.crime_candidates as c
    where c.action in ('loaded', 'rejected')
    group by 1, 2
)

select m.source, m.source_id, m.published_at, m.cell, m.kind, case
    when m.reason = 'superseded' and i.is_damaged and i.spots is null then 'hidden'
    when m.reason = 'superseded' then 'corrected'
    when m.source_id = any(i.dismissed) then 'dismissed'
    when m.reason = 'rewritten' then 'rewritten'
    -- One new row stands for only one stored crime, so those that are already accounted for come first.
    when row_number() over alike <= n.crimes then 'rewritten'
    when m.spot = any(i.spots) then 'redated'
    when i.is_damaged then 'hidden'
    else 'omitted'
end as fate
from missing as m
left join new_rows as n on m.source = n.source and m.kind = n.kind and m.minute = n.minute and m.place = n.place
left join ids as i on m.source = i.source and m.id = i.id
window alike as (partition by m.minute, m.place, m.kind, m.source order by m.reason nulls last, m.source_id)
$$;

comment on function core.missing_crimes() is
'Returns the stored crimes that are marked for removal, with what became of each in the imported file. A "corrected" '
'crime has a newer row with its id. A "rewritten" or "redated" one has a row with another id or date. The row of a '
'"dismissed" one is no crime, a repeat or on a placeholder. That of a "hidden" one has no usable position or time, '
'and an "omitted" one has no row.';
