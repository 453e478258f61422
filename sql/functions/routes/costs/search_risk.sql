create or replace function core.search_risk(
    p_link core.road_links, p_all_factors float8[], p_street_factors float8[], p_mean_risk float8, p_verdict text
) returns float8
language sql immutable parallel safe security invoker
as $$
-- Each array of factors occurs once, because a subquery argument that is used twice prevents inlining.
select case when p_verdict = 'predicts' then 1.5 else 1 end::float8 * least(
    case when p_verdict = 'predicts' then 1.5 else 1 end::float8,
    greatest(
        p_mean_risk
        * case when p_link.all_density is null then 1::float8 when p_verdict = 'predicts' then 0.4 else 0 end,
        coalesce(p_link.all_density, p_link.assumed_all_density) * p_all_factors[p_link.neighbourhood]
        + coalesce(p_link.street_density, p_link.assumed_street_density) * p_street_factors[p_link.neighbourhood]
    )
)
$$;

comment on function core.search_risk(core.road_links, float8[], float8[], float8, text) is
'Returns the risk that a search counts, given the city''s core.risk_verdict. It is core.assumed_risk unless the map '
'has passed its test. Crime then weighs half as much again, the worst streets differ up to a risk of 1.5, and quiet '
'streets count alike, because detours among them avoid little violence. The route engine has a copy of this formula. '
'The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.search_risk(core.road_links, float8[], float8[], float8, text) to saferoute_api;
