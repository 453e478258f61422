create or replace function core.refresh_city_risk(
    p_city_id integer, p_change_ids bigint[], out is_rebuilt boolean, out is_exact boolean, out published_links bigint
)
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
as $$
declare
    v_area geometry := (select core.risk_catchment(c) from core.cities as c where c.city_id = p_city_id);
    v_has_changes boolean := exists (
        select from core.crime_changes as c where c.change_id = any(p_change_ids) and c.geom && v_area
    );
    v_edge_ids bigint[];
begin
    published_links := 0;
    is_exact := true;
    -- Skip a city that has no crime source yet. All its risk is unknown, and preparing the sums would take 10 s of CPU
    -- for 98,000 links.
    is_rebuilt := exists (select from core.city_risk as r where r.city_id = p_city_id)
        or exists (select from core.street_coverage as c where c.city_id = p_city_id);
    if not is_rebuilt then
        return;
    end if;
    is_rebuilt := not (
        core.is_city_risk_current(p_city_id) and core.is_city_risk_exact(p_city_id)
        and core.is_risk_test_current(p_city_id));
    if is_rebuilt and v_has_changes then
        -- Postpone the rebuild until the caller has deleted the pending changes. Rebuilding now would read each new
        -- crime three times: to add it, to subtract it as pending, and to add it again.
        is_rebuilt := false;
        is_exact := false;
        return;
    elsif is_rebuilt then
        perform core.rebuild_city_risk(p_city_id);
    end if;
    perform core.follow_last_year(p_city_id);
    if v_has_changes then
        v_edge_ids := core.add_crimes(p_city_id, p_change_ids);
        is_exact := core.is_city_risk_exact(p_city_id) and core.is_risk_test_current(p_city_id);
        if not is_exact then
            return;
        end if;
        perform core.count_recent_crimes(p_city_id, p_change_ids, r.last_year, 1) from core.city_risk as r where r.city_id = p_city_id;
    end if;
    -- Publish the risk of all links after a rebuild, or if the area covered by crime data has changed.
    if is_rebuilt or core.refresh_coverage(p_city_id) then
        v_edge_ids := null;
    elsif not v_has_changes then
        return;
    end if;
    published_links := core.publish_risk(p_city_id, v_edge_ids);
    perform core.assume_densities(p_city_id, v_edge_ids);
    perform core.refresh_risk_factors(p_city_id);
end
$$;

comment on function core.refresh_city_risk(integer, bigint[]) is
'Refresh the risk of one city. It rebuilds the risk sums if they are stale or inaccurate, applies the rows p_change_ids of core.crime_changes, updates which edges have crime data, and publishes the result to core.road_links. is_exact is false if the city has changes to apply and also needs a rebuild, for example because so much was subtracted that the sums are inaccurate, or because the city''s test is out of date. Nothing is published then, and the caller must delete the changes from core.crime_changes and call again.';
