create or replace function core.is_risk_test_current(p_city_id integer) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists(
    select
    from core.risk_tests as t
    inner join core.city_risk as r on t.city_id = r.city_id
    cross join (
        select
            coalesce(sum(h.weight), 0) as all_weight,
            coalesce(sum(h.weight) filter (where h.is_street_violence), 0) as weight,
            coalesce(sum(h.crimes) filter (where h.is_street_violence), 0) as crimes
        from core.hour_weights as h
        where h.city_id = p_city_id
    ) as s
    where t.city_id = p_city_id and t.street_weight is not null and (
        s.weight between t.street_weight / 1.25 and t.street_weight * 1.25
        -- A corrected crime is subtracted and added, so it counts twice.
        and r.added_weight <= 1.5 * s.all_weight
        or (t.verdict = 'too few crimes' and s.crimes < 100)
    )
)
$$;

comment on function core.is_risk_test_current(integer) is
'Returns whether a city''s test still describes its crimes. It does until the weight of street violence has changed '
'by a quarter, which a large import does at once, and a steady feed within 8 months, or until a quarter of all '
'crimes have been corrected, or the crimes are shown differently.';
