create or replace function core.snap_position(
    p_city core.cities,
    p_position geometry,
    out edge_id bigint,
    out fraction float8,
    out distance_m float8
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    select s.edge_id, s.fraction, s.distance_m into edge_id, fraction, distance_m
    from core.nearest_street(p_city, p_position) as s;
    if edge_id is null then
        perform core.fail('SR011', st_astext(p_position));
    end if;
end
$$;

comment on function core.snap_position(core.cities, geometry) is
'Returns the street nearest to p_position (EPSG:4326), and the nearest point on it as a fraction of the edge''s length from its source vertex. Raises SR011 if no street is within 300 m.';
grant execute on function core.snap_position(core.cities, geometry) to saferoute_api, saferoute_tasks;
