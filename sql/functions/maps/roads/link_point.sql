create or replace function core.link_point(p_edge_id bigint, p_fraction float8) returns point
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select st_lineinterpolatepoint(core.line_in_metres(e.geom, c.utm_srid), p_fraction)::point
        from core.road_edges as e inner join core.cities as c on c.city_id = e.city_id
        where e.edge_id = p_edge_id
    );
end
$$;

comment on function core.link_point(bigint, float8) is
'Returns the point at this fraction of an edge''s length from its source vertex. The coordinates are in metres of the city''s UTM zone.';
grant execute on function core.link_point(bigint, float8) to saferoute_api;
