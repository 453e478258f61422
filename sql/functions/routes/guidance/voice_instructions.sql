create or replace function core.voice_instructions(
    p_words jsonb,
    p_options jsonb,
    p_length_m numeric,
    p_ends_m numeric,
    p_departure text,
    p_ahead text,
    p_now text,
    p_then text
) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_units constant text := p_options ->> 'voice_units';
    v_warnings constant jsonb := p_options -> 'warnings';
    -- Announce a maneuver 15 m before it. A walker covers 5 m during the four seconds of a sentence, and a phone's
    -- position can be off by 10 m.
    v_now_m constant numeric := 15;
    v_reminder_m constant numeric := 60;
    -- This is the minimum distance between two announcements. Announcements that would be closer are merged.
    v_pause_m constant numeric := 25;
    v_has_pause constant boolean := p_length_m >= v_now_m + v_pause_m;
    v_has_reminder constant boolean := p_length_m >= 200;
    -- Give a short first step a single announcement, because a second one would interrupt the departure announcement.
    v_last_m constant numeric := case when v_has_pause or p_departure is null then least(p_length_m, v_now_m) else p_length_m end;
    v_last constant text := case
        when v_last_m > v_now_m then format(p_words ->> 'ahead', core.distance_words(p_words, v_units, v_last_m), p_ahead)
        else p_now
    end;
    -- These are the sentences of a step in spoken order, and the distances before its end at which they are due. A short
    -- step has no advance notice, because its maneuver was already announced together with the previous one.
    v_metres numeric[] := array[p_length_m, p_length_m, v_reminder_m, v_last_m];
    v_clauses text[] := array[
        p_departure,
        case when v_has_pause then format(p_words ->> 'ahead', core.distance_words(p_words, v_units, p_length_m), p_ahead) end,
        case when v_has_reminder then format(p_words ->> 'ahead', core.distance_words(p_words, v_units, v_reminder_m), p_ahead) end,
        case when p_then is null then v_last else format(p_words ->> 'then', v_last, p_then) end];
    v_due_m numeric;
    v_spoken text;
    v_announcements text;
begin
    for v_n in 0..jsonb_array_length(v_warnings) - 1 loop
        -- Sort the warnings in among the sentences only if one of them falls within this step.
        continue when p_ends_m - (v_warnings -> v_n -> 'from_m')::numeric not between 0 and p_length_m;
        with sentences (metres, place, words) as (
            select * from unnest(v_metres, '{1,3,3,4}'::integer[], v_clauses)
            union all
            select
                case
                    when not v_has_pause then v_last_m
                    when k.metres > p_length_m - v_pause_m then p_length_m
                    when k.metres < v_now_m + v_pause_m then v_now_m
                    when v_has_reminder and abs(k.metres - v_reminder_m) < v_pause_m then v_reminder_m
                    else k.metres
                end,
                case when k.metres < v_now_m + v_pause_m then 5 else 2 end,
                format(p_words ->> 'isolated', core.distance_words(p_words, v_units, w.isolated_m))
            from jsonb_to_recordset(v_warnings) as w (from_m numeric, isolated_m float8)
            cross join lateral (select p_ends_m - w.from_m) as k (metres)
            where k.metres > 0 and k.metres <= p_length_m
        )


        select array_agg(s.metres order by s.metres desc, s.place), array_agg(s.words order by s.metres desc, s.place)
        into v_metres, v_clauses
        from sentences as s;
        exit;
    end loop;

    -- Sentences that are due at the same distance form one announcement. The extra round writes the last one.
    for v_n in 1..cardinality(v_clauses) + 1 loop
        continue when v_clauses[v_n] is null and v_metres[v_n] is not null;
        if v_spoken is not null and v_metres[v_n] is distinct from v_due_m then
            v_announcements := concat(
                v_announcements || ',', '{"distanceAlongGeometry":', v_due_m, ',"announcement":', to_json(v_spoken),
                ',"ssmlAnnouncement":', to_json(core.ssml(v_spoken)), '}');
            v_spoken := null;
        end if;
        v_due_m := v_metres[v_n];
        v_spoken := coalesce(v_spoken || ' ', '') || core.capitalised(v_clauses[v_n]) || (p_words ->> 'full stop');
    end loop;
    return '[' || v_announcements || ']';
end
$$;

comment on function core.voice_instructions(jsonb, jsonb, numeric, numeric, text, text, text, text) is
'Builds OSRM''s voiceInstructions, as JSON text, for a step that is p_length_m metres long and ends p_ends_m metres along the route. p_options is that of core.osrm_steps. The four text arguments are clauses from core.maneuver_words. p_departure is given for the first step only. p_ahead announces the maneuver at the end of the step in advance, and p_now announces it on arrival. p_then describes the following maneuver, if that comes immediately afterwards.';
grant execute on function core.voice_instructions(jsonb, jsonb, numeric, numeric, text, text, text, text) to saferoute_api;
