create or replace function core.link_risk(
    p_all_density float8,
    p_street_density float8,
    p_neighbourhood smallint,
    p_all_factors float8[],
    p_street_factors float8[],
    p_mean_risk float8
) returns float8
language sql immutable parallel safe security invoker
as $$
-- coalesce must be innermost, because least() and greatest() ignore nulls. greatest() removes the negative rounding
-- errors that incremental sums can leave.
select least(1, greatest(0, coalesce(
    p_all_density * p_all_factors[p_neighbourhood] + p_street_density * p_street_factors[p_neighbourhood],
    p_mean_risk)))
$$;

comment on function core.link_risk(float8, float8, smallint, float8[], float8[], float8) is
'Returns the risk of a road link from 0 to 1, where 1 is the 95th percentile of its city. The risk is the link''s crime densities multiplied by the factors of core.risk_terms, or the city''s mean risk if the densities are unknown. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.link_risk(float8, float8, smallint, float8[], float8[], float8) to saferoute_api, saferoute_tasks;
