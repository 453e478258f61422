create or replace function core.with_roundabouts(p_turns core.turn[]) returns core.turn[]
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_turns core.turn[] := '{}';
    v_turn core.turn;
    v_ring core.turn;
begin
    foreach v_turn in array p_turns loop
        -- A walk that begins on the ring has no bend there. Steps and private ways keep their own instruction.
        if v_ring.bend is not null and coalesce(v_turn.passage, v_turn.privacy, v_ring.privacy) is null
            and core.is_short_ring(v_turn.starts_m - v_ring.starts_m) then
            v_ring.passage := 'roundabout ' || core.roundabout_side(v_ring.bend, v_turn.bend);
            v_ring.street := v_turn.street;
            v_turns[cardinality(v_turns)] := v_ring;
        else
            v_turns := v_turns || v_turn;
        end if;
        v_ring := case when v_turn.passage = 'roundabout' then v_turn end;
    end loop;
    return v_turns;
end
$$;

comment on function core.with_roundabouts(core.turn[]) is
'Joins the turns onto and off each roundabout into one, whose street is the one to leave by, and whose passage is '
'"roundabout left" or "roundabout right".';
grant execute on function core.with_roundabouts(core.turn[]) to saferoute_api;
