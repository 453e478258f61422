create or replace function core.link_cost(
    p_link core.road_links, p_risk float8, p_aversion float8, p_is_dark boolean, p_lamps_off text[] default null
) returns float8
language sql immutable parallel safe security invoker
as $$
-- Every metre of a detour costs more where the risk is high. A crossing must do so too, or it would be worth only a
-- quarter of the detour in a city with crime data. So must an isolated way, or walks would cut through the parks of
-- risky districts. p_risk occurs once, because a costly argument that is used twice prevents inlining.
select p_link.length_m * (1 + p_aversion * (
    p_risk * (
        1 + 8 * p_link.crossing_penalty::float8
        + case when p_is_dark then core.dark_penalty(p_link, p_lamps_off) else 0 end)
    + p_link.crossing_penalty + p_link.base_penalty
    + case when p_is_dark then core.dark_penalty(p_link, p_lamps_off) else 0 end))
+ core.threshold_cost(p_link.is_threshold, p_aversion)
$$;

comment on function core.link_cost(core.road_links, float8, float8, boolean, text[]) is
'Returns the cost of walking a whole link whose core.search_risk is p_risk. The route engine has a copy of this formula, and a test compares the two. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.link_cost(core.road_links, float8, float8, boolean, text[]) to saferoute_api;
