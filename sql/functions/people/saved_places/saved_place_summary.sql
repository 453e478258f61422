create or replace function core.saved_place_summary(p_place core.saved_places) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'place_id', p_place.place_id,
    'name', p_place.name,
    'lon', st_x(p_place.geom),
    'lat', st_y(p_place.geom),
    'saved_at', p_place.saved_at
)
$$;

comment on function core.saved_place_summary(core.saved_places) is
'Returns a saved place as its owner sees it.';
grant execute on function core.saved_place_summary(core.saved_places) to saferoute_api;
