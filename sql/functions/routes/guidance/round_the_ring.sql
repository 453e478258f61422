create or replace function core.round_the_ring(
    p_entry core.maneuver, p_exit core.maneuver, p_segments core.walk_segment[]
) returns core.maneuver
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_side constant text := core.roundabout_side(
        core.turn_angle(p_segments[p_entry.segment - 1].bearing, p_segments[p_entry.segment].bearing),
        core.turn_angle(p_segments[p_exit.segment - 1].bearing, p_segments[p_exit.segment].bearing)
    );
    v_maneuver core.maneuver := p_exit;
begin
    v_maneuver.segment := p_entry.segment;
    v_maneuver.type := 'roundabout ' || v_side;
    v_maneuver.bearing_before := p_entry.bearing_before;
    -- An app's arrow shows the way out, as a signpost does. But it must not tell her to walk back.
    v_maneuver.modifier := replace(
        core.turn_modifier(core.turn_angle(p_entry.bearing_before, p_exit.bearing_after)), 'uturn', 'sharp ' || v_side);
    return v_maneuver;
end
$$;

comment on function core.round_the_ring(core.maneuver, core.maneuver, core.walk_segment[]) is
'Joins the maneuvers onto and off a roundabout into one, whose bearing_after is that of the way out.';
grant execute on function core.round_the_ring(core.maneuver, core.maneuver, core.walk_segment[]) to saferoute_api;
