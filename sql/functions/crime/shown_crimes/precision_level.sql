create or replace function core.precision_level(p_source text, p_category text) returns setof core.precision_levels
language sql stable parallel safe security invoker
-- This function is not STRICT and sets no search_path, because either would prevent inlining.
as $$
select strictest.*
from (values (array['*', p_category, case p_category when 'human trafficking' then 'sexual offence' end])) as k (names)
cross join lateral (
    select v.*
    from core.crime_precision as r
    inner join core.precision_levels as v on r.level = v.level
    where r.category = any(k.names) and (r.source in ('*', p_source) or starts_with(p_source, r.source || '/'))
    order by r.source <> '*' and r.category <> '*' desc, v.coarseness desc
    limit 1
) as strictest
-- No rule names most crimes. OFFSET makes PostgreSQL test this first, so that it skips the join and the sort for them.
where k.names && array(select p.category from core.crime_precision as p)
offset 0 -- noqa: AM09
$$;

comment on function core.precision_level(text, text) is
'Returns the level that core.crime_precision gives the crimes of a source and category, or no row if no rule matches. '
'Every rule for sexual offences also matches human trafficking.';
grant execute on function core.precision_level(text, text) to saferoute_api, saferoute_tasks;
