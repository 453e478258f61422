create or replace function core.is_risk_test_current(p_city_id integer) returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists(
    select
    from core.risk_tests as t
    cross join (
        select coalesce(sum(h.weight), 0) as weight, coalesce(sum(h.crimes), 0) as crimes
        from core.hour_weights as h
        where h.city_id = p_city_id and h.is_street_violence
    ) as s
    where t.city_id = p_city_id and (
        s.weight between t.street_weight / 1.25 and t.street_weight * 1.25
        or (t.verdict = 'too few crimes' and s.crimes < 100)
    )
)
$$;

comment on function core.is_risk_test_current(integer) is
'Returns whether a city''s test still describes its crimes. It does until the weight of street violence has changed '
'by a quarter, which a large import does at once, and a steady feed within 8 months.';
