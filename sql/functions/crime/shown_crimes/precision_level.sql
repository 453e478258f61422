create or replace function core.precision_level(
    p_source text, p_category text, p_name text, p_is_for_risk boolean default false
) returns setof core.precision_levels
language sql stable parallel safe security invoker
-- This function is not STRICT and sets no search_path, because either would prevent inlining.
as $$
select strictest.*
from (values (
    array['*', p_category, case p_category when 'human trafficking' then 'sexual offence' end],
    -- People's reports are coarsened before they are stored, and have no names of their own.
    p_name is not null and p_source <> 'people' and not exists (
        select from core.public_crime_names as n where n.published_category = p_name
    )
)) as k (names, is_private)
cross join lateral (
    select v.*
    from (
        select
            p.source, p.category,
            case when p_is_for_risk and p.is_in_risk and p.level = 'hidden' then 'street' else p.level end as level,
            false as is_default
        from core.crime_precision as p
        union all
        select '*' as source, '*' as category, 'street' as level, true as is_default where k.is_private
    ) as r
    inner join core.precision_levels as v on r.level = v.level
    where r.category = any(k.names) and (r.source in ('*', p_source) or starts_with(p_source, r.source || '/'))
    order by
        r.source <> '*' and r.category <> '*' desc,
        -- The default gives way to any rule that names the category, and to any coarser rule.
        r.category <> '*' or (v.level <> 'exact' and not r.is_default) desc,
        v.coarseness desc
    limit 1
) as strictest
-- No rule names most crimes. OFFSET makes PostgreSQL test this first, so that it skips the join and the sort for them.
where k.names && array(select p.category from core.crime_precision as p) or k.is_private
offset 0 -- noqa: AM09
$$;

comment on function core.precision_level(text, text, text, boolean) is
'Returns the level at which a crime is shown, or no row if it is shown as published. That is the level of '
'core.crime_precision for its source and category, or by default "street" unless its name is in '
'core.public_crime_names. With a null name, only the rules count. Every rule for sexual offences also matches human '
'trafficking. With p_is_for_risk, a rule that lets its hidden crimes add to the risk counts as "street".';
grant execute on function core.precision_level(text, text, text, boolean) to saferoute_api, saferoute_tasks;
