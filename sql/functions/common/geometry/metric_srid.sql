create or replace function core.metric_srid(p_position geometry) returns integer
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return case when st_y(p_position) < 0 then 32700 else 32600 end
        + least(floor((st_x(p_position) + 180) / 6)::integer, 59) + 1;
end
$$;

comment on function core.metric_srid(geometry) is
'Returns the EPSG code of a position''s UTM zone (WGS 84). Distances are accurate to 0.1 % in that zone and the next.';
grant execute on function core.metric_srid(geometry) to saferoute_api;
