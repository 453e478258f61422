create or replace function core.assumed_risk(
    p_link core.road_links, p_all_factors float8[], p_street_factors float8[], p_mean_risk float8
) returns float8
language sql immutable parallel safe security invoker
as $$
select greatest(
    case when p_link.all_density is null then p_mean_risk end,
    core.link_risk(
        coalesce(p_link.all_density, p_link.assumed_all_density), coalesce(p_link.street_density, p_link.assumed_street_density),
        p_link.neighbourhood, p_all_factors, p_street_factors, p_mean_risk))
$$;

comment on function core.assumed_risk(core.road_links, float8[], float8[], float8) is
'Returns the risk with which a link counts in a walk''s exposure, 0 to 1. Searches use core.search_risk. A link of unknown risk gets the risk of the known links near it, and at least the city''s mean. The factors come from core.risk_terms. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.assumed_risk(core.road_links, float8[], float8[], float8) to saferoute_api, saferoute_tasks;
