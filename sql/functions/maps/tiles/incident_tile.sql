create or replace function core.incident_tile(p_z integer, p_x integer, p_y integer) returns bytea
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_box constant geometry := core.tile_box(p_z, p_x, p_y);
    -- Use 16 by 16 squares per tile, but none smaller than about 100 m, so that zooming in further reveals no more
    -- detail.
    v_zoom constant integer := least(p_z, 14) + 4;
    v_side constant float8 := 4096 * 2 ^ (p_z - v_zoom);
    v_west constant float8 := p_x * 2 ^ (v_zoom - p_z);
    v_north constant float8 := p_y * 2 ^ (v_zoom - p_z);
begin
    return (
        select coalesce(st_asmvt(t, 'incidents', 4096, 'middle'), '')
        from (
            select
                st_makepoint(
                    round((s.square_x + 0.5 - v_west) * v_side), round((s.square_y + 0.5 - v_north) * v_side)
                ) as middle,
                -- Take the maximum, not the sum, because overlapping cities count the same crimes.
                max(s.incidents) as incidents,
                max(s.street_violence) as street_violence
            from core.cities as c
            cross join lateral core.incident_squares(c, v_box, v_zoom) as s
            where c.walkable_bounds && v_box
            group by s.square_x, s.square_y
        ) as t
        where st_x(t.middle) >= 0 and st_x(t.middle) < 4096 and st_y(t.middle) >= 0 and st_y(t.middle) < 4096
    );
end
$$;

comment on function core.incident_tile(integer, integer, integer) is
'Returns an MVT tile with a point at the centre of each square that has police-reported crimes, and their count. It never shows the position of a single crime. The tile is empty if there are none.';
grant execute on function core.incident_tile(integer, integer, integer) to saferoute_api;
