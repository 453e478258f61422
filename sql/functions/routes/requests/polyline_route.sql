create or replace function core.polyline_route(p_encoded text) returns geometry
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_line geometry;
begin
    -- Reject more than 5,000 positions before decoding them. An encoded position takes at most 14 characters.
    if length(p_encoded) > 14 * 5000 then
        perform core.fail('SR017', format('%s characters', length(p_encoded)));
    end if;
    for v_precision in 5..6 loop
        begin
            v_line := core.decode_polyline(p_encoded, v_precision);
            exit when exists (select from core.cities_at(st_startpoint(v_line)));
        exception
            when sqlstate 'SR010' then null;
        end;
    end loop;
    if v_line is null then
        perform core.fail('SR016', 'The coordinates of the polyline are out of range, with precision 5 and with precision 6.');
    end if;
    return v_line;
end
$$;

comment on function core.polyline_route(text) is
'Decode a polyline into a line (EPSG:4326), detecting its precision. Precision 5 is used if the line then begins in an imported city, and otherwise precision 6. The coordinates differ tenfold between the two, so the wrong precision puts the line far from the city.';
grant execute on function core.polyline_route(text) to saferoute_api, saferoute_tasks;
