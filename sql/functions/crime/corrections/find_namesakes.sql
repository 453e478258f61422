create or replace function core.find_namesakes(p_load core.crime_loads) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
insert into core.crime_namesakes (
    line_number, action, source, stored_id, published_at, occurred_at, cell, gap, time_precision, is_same_month,
    is_same_number, is_alone, is_same_place, is_same_kind
)
with known as materialized (
    select n.line_number, r.replayed_source, r.replayed_as
    from core.known_rejects(p_load.city_id, p_load.header) as n
    inner join core.crime_rejects as r on n.reject_id = r.reject_id
),

-- A stored crime needs no partner if the file repeats it, or still has the faulty row from which it was replayed.
stored as materialized (
    select k.*
    from core.keys_of_imported_ids() as k
    where not exists (
        select from core.crime_candidates as c
        where c.action = 'unchanged' and c.source = k.source and c.source_id = k.source_id
    ) and not exists (select from known as n where n.replayed_source = k.source and n.replayed_as = k.source_id)
),

imported as materialized (
    select
        c.line_number, c.action, c.source, c.source_id, c.occurred_at, c.time_precision, c.published_category, c.geom,
        s.id, s.crimes * count(*) over of_id as pairs,
        s.is_alone and min(c.occurred_at) over of_id = max(c.occurred_at) over of_id as is_alone
    from core.crime_candidates as c
    inner join (
        select k.source, k.id, count(*) as crimes, min(k.occurred_at) = max(k.occurred_at) as is_alone
        from stored as k group by k.source, k.id
    ) as s on c.source = s.source and core.publishers_id(c.source_id) = s.id
    where core.is_publishers_word(c) and not exists (select from known as n where n.line_number = c.line_number)
    window of_id as (partition by c.source, s.id)
),

pairs as materialized (
    select p.* from (
        select
            c.*, k.source_id as stored_id, k.published_at, k.occurred_at as stood_at, k.cell,
            dense_rank() over (
                partition by c.line_number order by abs(date_part('epoch', c.occurred_at - k.occurred_at))
            ) as nearness
        from imported as c
        inner join stored as k on c.source = k.source and c.id = k.id
        -- An id such as "N/A" identifies nothing, and its pairs would take quadratic time.
        where c.pairs <= 10000
    ) as p
    -- A publisher that counts from 1 each month has a namesake in every partition.
    where p.nearness <= 3
),

crimes as materialized (
    select * from core.crimes_in_cells(array(select cell from pairs), array(select stood_at from pairs))
)

select
    p.line_number, p.action, p.source, p.stored_id, p.published_at, p.stood_at, p.cell,
    greatest(p.occurred_at - p.stood_at, p.stood_at - p.occurred_at) as gap,
    p.time_precision,
    rtrim(p.source_id, '0123456789') = rtrim(p.stored_id, '0123456789') as is_same_month,
    p.source_id = p.stored_id as is_same_number,
    p.is_alone,
    -- Allow about 10 m for rounding, or 50 m at the same time of day. Of an archived crime, we know only the time.
    coalesce(st_dwithin(p.geom, d.geom, case
        when p.time_precision = 'exact'
            and (p.occurred_at at time zone p_load.time_zone)::time = (p.stood_at at time zone p_load.time_zone)::time
            then 0.0005
        else 0.0001
    end), p.occurred_at = p.stood_at) as is_same_place,
    coalesce(lower(p.published_category) = lower(d.published_category), p.occurred_at = p.stood_at) as is_same_kind
from pairs as p
left join crimes as d on p.source = d.source and p.stored_id = d.source_id and p.stood_at = d.occurred_at
$$;

comment on function core.find_namesakes(core.crime_loads) is
'Fills core.crime_namesakes for the rows of core.crime_candidates, after the unchanged ones have been marked.';
