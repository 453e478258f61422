create or replace function core.walk_warning(p_route core.offered_walk, p_shortest core.offered_walk, p_isolation text)
returns text
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_crossing core.road_crossing;
    v_forbidden text;
    v_clauses text;
begin
    foreach v_crossing in array coalesce(p_route.unmarked_crossings, '{}') loop
        if v_crossing.crossing = 'forbidden' then
            v_forbidden := format('crosses %s where the map says that there is no crossing', coalesce(v_crossing.road, 'a main road'));
        end if;
    end loop;
    v_clauses := concat_ws(', and it ',
        case when core.has_more_exposure(p_route, p_shortest) then core.trade_in_words(p_route, p_shortest) end,
        v_forbidden, case when core.follows_fast_road(p_route.fast_m) then
        format('follows a fast road without a mapped sidewalk for %s m', 10 * round(p_route.fast_m / 10)) end, p_isolation);
    if v_clauses = '' then
        return null;
    end if;
    return format('The %s walk %s.', regexp_replace(core.route_label(p_route), '(.*), ', '\1 and '), v_clauses);
end
$$;

comment on function core.walk_warning(core.offered_walk, core.offered_walk, text) is
'Returns a sentence about the extra exposure, forbidden crossings, fast roads and isolation of a walk, or null if there is nothing to warn of. p_isolation is the summary from core.isolated_stretches.';
grant execute on function core.walk_warning(core.offered_walk, core.offered_walk, text) to saferoute_api;
