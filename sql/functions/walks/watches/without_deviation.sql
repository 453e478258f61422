create or replace function core.without_deviation(p_watch core.watches) returns core.watches
language plpgsql immutable parallel safe security invoker
as $$
begin
    p_watch.off_route_since := null;
    p_watch.off_route_points := 0;
    p_watch.strayed_at := null;
    p_watch.is_straying_known := false;
    return p_watch;
end
$$;

comment on function core.without_deviation(core.watches) is
'Returns the watch without its record of how the walker has left her route.';
grant execute on function core.without_deviation(core.watches) to saferoute_api;
