create or replace function core.circles_on_map(p_cities core.cities[], p_keep_away circle[]) returns circle[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return array(
        -- The margin covers the distortion of UTM, and the rounding of a walk's coordinates.
        select circle(st_transform(p.at, (p_cities[1]).utm_srid)::point, 1.005 * radius(k.place) + 0.2)
        from unnest(p_keep_away) as k (place)
        cross join lateral st_setsrid(center(k.place)::geometry, 4326) as p (at)
        where exists (
            select from unnest(p_cities) as c where core.expand_metres(c.walkable_bounds, 1100) && p.at
        )
    );
end
$$;

comment on function core.circles_on_map(core.cities[], circle[]) is
'Projects places to keep away from into the UTM zone of the first city. Places that are too far from these cities'' '
'maps to matter are left out.';
grant execute on function core.circles_on_map(core.cities[], circle[]) to saferoute_api;
