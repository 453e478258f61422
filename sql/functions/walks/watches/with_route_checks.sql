create or replace function core.with_route_checks(
    p_watch core.watches, p_had_route boolean, p_deviation_m real, p_still_after interval, p_omitted text[]
) returns core.watches
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_gains_route constant boolean := p_watch.route is not null and not p_had_route;
begin
    if 'deviation_m' <> all(p_omitted) then
        p_watch.deviation_m := p_deviation_m;
        p_watch.is_deviation_named := true;
    elsif v_gains_route and not p_watch.is_deviation_named then
        p_watch.deviation_m := coalesce(p_watch.deviation_m, 100);
    end if;
    if 'still_after' <> all(p_omitted) then
        p_watch.still_after := p_still_after;
        p_watch.is_still_after_named := true;
    elsif v_gains_route and not p_watch.is_still_after_named then
        p_watch.still_after := coalesce(p_watch.still_after, interval '5 minutes');
    end if;

    -- Nothing updates the record of a check that is off. A ride's direction is checked whatever deviation_m says.
    if p_watch.deviation_m is null and not p_watch.is_riding then
        p_watch := core.without_deviation(p_watch);
    end if;
    if p_watch.still_after is null then
        p_watch.still_since := null;
        p_watch.still_at := null;
    end if;
    return p_watch;
end
$$;

comment on function core.with_route_checks(core.watches, boolean, real, interval, text[]) is
'Returns the watch with its checks that the walker keeps to her route and keeps moving. A check that p_omitted names '
'stays as it is, but gets its default when the watch first has a route, unless an earlier call has named it.';
grant execute on function core.with_route_checks(core.watches, boolean, real, interval, text[]) to saferoute_api;
