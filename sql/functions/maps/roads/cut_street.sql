create or replace function core.cut_street(
    p_line geometry, p_utm_srid integer, p_from_fraction float8, p_to_fraction float8
) returns geometry
language plpgsql immutable strict parallel safe security invoker
as $$
declare
    v_line constant geometry := core.line_in_metres(p_line, p_utm_srid);
    v_piece geometry;
begin
    if p_from_fraction = p_to_fraction then
        v_piece := st_makeline(array_fill(st_lineinterpolatepoint(v_line, p_from_fraction), array[2]));
    else
        v_piece := st_linesubstring(v_line, least(p_from_fraction, p_to_fraction), greatest(p_from_fraction, p_to_fraction));
    end if;
    return st_transform(case when p_from_fraction > p_to_fraction then st_reverse(v_piece) else v_piece end, 4326);
end
$$;

comment on function core.cut_street(geometry, integer, float8, float8) is
'Returns the part of a street (EPSG:4326) between two fractions of its length, in walking direction. If that part has no length, the result is a line of two equal positions.';
grant execute on function core.cut_street(geometry, integer, float8, float8) to saferoute_api;
