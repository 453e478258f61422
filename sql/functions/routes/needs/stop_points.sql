create or replace function core.stop_points(p_trip core.trip) returns geometry
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    return (
        select st_collect(core.link_point(s.edge_id, s.fraction)::geometry)
        from unnest(p_trip.edge_ids, p_trip.fractions) as s (edge_id, fraction)
    );
end
$$;

comment on function core.stop_points(core.trip) is
'Returns where the stops of a trip lie on its streets, in metres of the UTM zone.';
grant execute on function core.stop_points(core.trip) to saferoute_api;
