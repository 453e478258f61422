create or replace function core.rim_boxes(p_circle circle) returns setof box
language plpgsql immutable strict parallel safe security invoker rows 16
set search_path = core, public, pg_temp
as $$
declare
    -- With a multiple of four, no arc bulges out of the box between its ends.
    v_arcs constant integer := 4 * ceil(radius(p_circle) / 100);
    v_turn constant point := point(cos(2 * pi() / v_arcs), sin(2 * pi() / v_arcs));
    v_margin constant point := point(0.01, 0.01);
    v_spoke point := point(radius(p_circle), 0);
    v_box box;
begin
    for v_n in 1..v_arcs loop
        v_box := box(v_spoke, v_spoke * v_turn) + center(p_circle);
        return next box(v_box[0] + v_margin, v_box[1] - v_margin);
        v_spoke := v_spoke * v_turn;
    end loop;
end
$$;

comment on function core.rim_boxes(circle) is
'Returns boxes of at most 160 m that together cover the rim of a circle (metres), but little of its inside.';
grant execute on function core.rim_boxes(circle) to saferoute_api;
