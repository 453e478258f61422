create or replace function core.has_reused_ids(p_source text) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
select count(*) filter (where (
    select max(o.occurred_at) - min(o.occurred_at) >= interval '12 hours'
    from core.crime_key as o
    where core.publishers_id(o.source_id) = n.id and o.source = p_source
)) >= greatest(3, 0.1 * count(*))
from (
    select distinct core.publishers_id(l.source_id) as id
    from (
        select k.source_id from core.crime_key as k where k.source = p_source order by k.published_at desc limit 200
    ) as l
) as n
$$;

comment on function core.has_reused_ids(text) is
'Returns whether a tenth of the ids of a source''s newest stored crimes also belong to a crime of another time.';
