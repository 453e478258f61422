create or replace function core.help_wish(
    p_position geometry, p_place core.help_place, p_at timestamptz, p_needs core.walker_needs
) returns core.walk_wish
language sql stable parallel safe security invoker
as $$
select core.checked_route_request(p_position, core.position(p_place.lon, p_place.lat), null, p_at, '{3}', null, null, p_needs)
$$;

comment on function core.help_wish(geometry, core.help_place, timestamptz, core.walker_needs) is
'Returns the request for the balanced walk to a place of help. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.help_wish(geometry, core.help_place, timestamptz, core.walker_needs) to saferoute_api;
