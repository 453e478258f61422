create or replace function core.maneuver_words(p_words jsonb, p_maneuver core.maneuver, p_arrival text) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_before constant integer := coalesce(jsonb_array_length(p_maneuver.notes_before), 0);
    v_clause jsonb;
    v_clause_words text;
    v_words text;
    v_way text;
    v_compass text;
begin
    if p_maneuver.type = 'arrive' then
        return concat(p_words ->> p_arrival, p_words ->> ('on the ' || p_maneuver.modifier));
    end if;
    -- Clause 0 is the maneuver itself. Its notes come before and after it.
    for v_n in -v_before..coalesce(jsonb_array_length(p_maneuver.notes_after), 0) loop
        if v_n <> 0 then
            v_clause := case when v_n < 0 then p_maneuver.notes_before -> v_n else p_maneuver.notes_after -> v_n - 1 end;
            v_clause_words := format(p_words ->> (v_clause ->> 'phrase'), coalesce(v_clause ->> 'road', p_words ->> 'main road'));
        else
            continue when p_maneuver.type = 'notification';
            v_way := core.way_words(p_words, p_maneuver);
            v_compass := 'compass ' || core.whole_bearing(45 * round(p_maneuver.bearing_after / 45));
            -- Several ways without a name may leave a roundabout.
            if p_maneuver.name is null and p_maneuver.type like 'roundabout%' then
                v_way := format(p_words ->> 'way towards', v_way, p_words ->> v_compass);
            end if;
            v_clause_words := format(
                p_words ->> case
                    when p_maneuver.modifier = 'uturn' then 'uturn'
                    when p_maneuver.type = 'fork' then replace(p_maneuver.modifier, 'slight', 'fork')
                    else p_maneuver.type
                end,
                v_way, p_words ->> coalesce(p_maneuver.modifier, v_compass));
        end if;
        v_words := case when v_words is null then v_clause_words else format(p_words ->> 'then', v_words, v_clause_words) end;
    end loop;
    return v_words;
end
$$;

comment on function core.maneuver_words(jsonb, core.maneuver, text) is
'Returns a maneuver with its notes as a clause without a capital or a full stop. p_arrival is the key of the phrase for an arrival, such as "near stop". p_words holds the phrases of one language.';
grant execute on function core.maneuver_words(jsonb, core.maneuver, text) to saferoute_api;
