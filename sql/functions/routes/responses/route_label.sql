create or replace function core.route_label(p_route core.offered_walk) returns text
language plpgsql immutable strict parallel safe security invoker
as $$
begin
    -- Use array subscripts instead of a query over the aversions, which would be much slower. The subscripts rely on
    -- the aversions being sorted in ascending order.
    return concat_ws(', ',
        case when p_route.aversions[1] = 0 then 'shortest' end,
        case when core.has_known_risk(p_route) and p_route.aversions[case when p_route.aversions[1] = 0 then 2 else 1 end] < 12 then 'balanced' end,
        case
            when not core.has_known_risk(p_route) then case when 0 < any(p_route.aversions) then 'cautious' end
            when not 12 <= any(p_route.aversions) then null
            when not core.has_reliable_risk(p_route) then 'cautious'
            else 'safest'
        end);
end
$$;

comment on function core.route_label(core.offered_walk) is
'Returns the label of a walk, from its risk aversion: "shortest" (0), "balanced" (below 12) or "safest" (12 and more). "cautious" replaces "safest" if crime data covers less than 80 % of the walk, or the map failed its test. If crime data covers none of it, every aversion above 0 gives "cautious". A walk that is best for several aversions gets several labels.';
grant execute on function core.route_label(core.offered_walk) to saferoute_api;
