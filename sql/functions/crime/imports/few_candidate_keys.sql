create or replace function core.few_candidate_keys(out sources text[], out ids text[])
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array_agg(distinct c.source), array_agg(c.source_id)
from core.crime_candidates as c
where not exists (select from core.crime_candidates offset 20000)
$$;

comment on function core.few_candidate_keys() is
'Returns the sources and ids of core.crime_candidates, with which a small import reads core.crime_key by its index. Returns nulls for over 20,000 rows, because reading the whole table is then about as fast.';
