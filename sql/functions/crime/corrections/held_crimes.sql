create or replace function core.held_crimes(p_replaced jsonb) returns table (source text, held text[])
language sql stable strict security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
with periods as (
    select r.source, range_agg(r.period) as period
    from jsonb_to_recordset(p_replaced) as r (source text, period tstzmultirange)
    group by r.source
)

select c.source, array_agg(c.source_id) as held
from core.crime_candidates as c inner join periods as p on c.source = p.source
where c.action in ('replaced', 'unchanged') and c.published_at <@ p.period
group by c.source
$$;

comment on function core.held_crimes(jsonb) is
'Returns the stored crimes that the imported file has in the periods of p_replaced (core.settle_missing_crimes). The '
'command''s earlier files, which replace those periods, must not remove them.';
