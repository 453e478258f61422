create or replace function core.coarse_position(p_position geometry, p_precision text) returns geometry
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_step float8;
    v_lat float8;
begin
    if p_precision = 'exact' then
        return p_position;
    end if;
    v_step := case p_precision when 'street' then 100 else 1000 end / 111320.0;
    v_lat := round(st_y(p_position) / v_step) * v_step;
    v_step := v_step / greatest(cos(radians(v_lat)), 0.01);
    return st_point(round((round(st_x(p_position) / v_step) * v_step)::numeric, 6)::float8, round(v_lat::numeric, 6)::float8, 4326);
end
$$;

comment on function core.coarse_position(geometry, text) is
'Coarsens a position (EPSG:4326) for a share link. The precision "exact" leaves it unchanged, "street" snaps it to a 100 m grid, and "area" to a 1 km grid. The grid is fixed, so that averaging many positions reveals no more than a single position does.';
grant execute on function core.coarse_position(geometry, text) to saferoute_api, saferoute_live, saferoute_tasks;
