create or replace function core.route_cautions(
    p_route core.offered_walk, p_shortest core.offered_walk, p_risky_stretches json
) returns text[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_least_m constant float8 := 10;
    v_turn core.turn;
    v_has_steps boolean;
    v_is_private boolean;
    v_risky_m float8;
begin
    -- A loop costs less than starting a query.
    foreach v_turn in array coalesce(p_route.turns, '{}') loop
        v_has_steps := v_has_steps or v_turn.street = 'the steps'
            or v_turn.passage in ('steps', 'stile', 'ladder', 'escalator');
        v_is_private := v_is_private or v_turn.privacy in ('way', 'gate');
    end loop;
    if p_risky_stretches::text <> '[]' then
        v_risky_m := (
            select sum(s.to_m - s.from_m) from json_to_recordset(p_risky_stretches) as s (from_m float8, to_m float8)
        );
    end if;
    return array_remove(array[
        case when v_has_steps then 'steps' end,
        case when core.forbidden_crossings(p_route.unmarked_crossings) > 0 then 'forbidden_crossing' end,
        case when core.follows_fast_road(p_route.fast_m) then 'fast_road' end,
        case
            when core.has_more_exposure(p_route, p_shortest) is not true then null
            when core.exposure_gap(p_shortest.exposure_m, p_route.exposure_m) = 'negligible' then 'slightly_more_crime'
            else 'more_crime'
        end,
        case when v_risky_m >= v_least_m and p_route.risk_verdict is distinct from 'chance' then 'risky' end,
        case when core.is_isolation_notable(p_route.isolated_m) then 'isolated' end,
        case when v_is_private then 'private' end,
        case
            when not core.has_known_risk(p_route) then 'unknown'
            when p_route.length_m - p_route.known_m >= v_least_m then 'partly_known'
        end,
        case
            when not core.has_known_risk(p_route) then null
            when p_route.risk_verdict = 'chance' then 'unreliable'
            when p_route.risk_verdict = 'too few crimes' then 'untested'
        end
    ], null);
end
$$;

comment on function core.route_cautions(core.offered_walk, core.offered_walk, json) is
'Returns what a walker should know before she takes a walk, as keywords for apps to translate.';
grant execute on function core.route_cautions(core.offered_walk, core.offered_walk, json) to saferoute_api;
