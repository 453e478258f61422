create or replace function core.mark_non_crimes(p_load core.crime_loads) returns text[]
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
declare
    v_unfounded constant bigint[] := array(select core.unfounded_rows(p_load));
    v_notes text[];
begin
    with marked as (
        update core.crime_candidates as c set action = 'rejected', reason = 'no crime'
        where c.action = 'loaded' and c.category = 'other' and c.published_category = any(array(
            select core.non_crimes(array(
                select distinct o.published_category from core.crime_candidates as o where o.category = 'other'
            ))
        ))
        returning c.published_category
    )

    select array[format(
        '%s rows are no crimes, and are left out: %s%s. '
        'To keep a name, give it a category with `saferoute crime-names map`, and import again',
        sum(n.crimes),
        array_to_string((array_agg(quote_literal(left(n.name, 60)) order by n.crimes desc, n.name))[:5], ', '),
        case when count(*) > 5 then ' and others' end
    )] into v_notes
    from (select m.published_category as name, count(*) as crimes from marked as m group by m.published_category) as n
    having count(*) > 0;

    with marked as (
        update core.crime_candidates as c set action = 'rejected', reason = 'no crime'
        where c.action = 'loaded' and c.line_number = any(v_unfounded) and v_unfounded <> '{}'
        returning 1
    )

    select v_notes || array_remove(array[case when count(*) > 0 then format(
        '%s rows are no crimes, and are left out: their status says that the report was unfounded', count(*)
    ) end], null) into v_notes
    from marked;
    return v_notes;
end
$$;

comment on function core.mark_non_crimes(core.crime_loads) is
'Marks the rows of core.crime_candidates that are no crimes, by their name or their status, for core.leave_out_rows. '
'Returns notes for the operator.';
