create or replace function core.rank_rejects(p_load core.crime_loads) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with sources as materialized (
    select l.source, core.has_reused_ids(l.source) as has_reused_ids
    from core.crime_loads as l
    where l.city_id = p_load.city_id and l.publisher = p_load.publisher and l.rows_rejected > 0
    group by 1
),

waiting as materialized (
    select r.reject_id, r.standing, s.has_reused_ids, core.trim_field(coalesce(
        r.content -> 'fields' ->> (l.columns ->> 'id')::integer - 1,
        r.content ->> l.header[(l.columns ->> 'id')::integer]
    )) as id
    from core.crime_rejects as r
    inner join core.crime_loads as l on r.load_id = l.load_id
    inner join sources as s on l.source = s.source
    where r.settled_at is null and l.city_id = p_load.city_id
),

named as (
    select core.trim_field(s.fields[(p_load.columns ->> 'id')::integer]) as id, count(c.line_number) as rows
    from core.crime_staging as s
    left join core.crime_candidates as c on s.line_number = c.line_number
    where core.trim_field(s.fields[(p_load.columns ->> 'id')::integer]) in (select nullif(w.id, '') from waiting as w)
    group by 1
),

ranked as (
    select w.reject_id, case
        when k.reject_id is not null and n.rows > 1 then 'shared'
        when k.reject_id is not null then 'newest'
        when w.standing in ('newest', 'outdated') and not w.has_reused_ids then 'outdated'
    end as standing
    from waiting as w
    inner join named as n on w.id = n.id
    left join core.known_rejects(p_load.city_id, p_load.header) as k on w.reject_id = k.reject_id
)

update core.crime_rejects as r set standing = n.standing
from ranked as n
where n.reject_id = r.reject_id and n.standing is distinct from r.standing and exists (select from waiting)
$$;

comment on function core.rank_rejects(core.crime_loads) is
'Sets core.crime_rejects.standing for the quarantined rows whose id is in the imported file.';
