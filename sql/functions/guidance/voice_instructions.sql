create or replace function core.voice_instructions(
    p_words jsonb,
    p_units text,
    p_length_m numeric,
    p_ends_m float8,
    p_warnings jsonb,
    p_departure text,
    p_ahead text,
    p_now text,
    p_then text
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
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
        when v_last_m > v_now_m then format(p_words ->> 'ahead', core.distance_words(p_words, p_units, v_last_m), p_ahead)
        else p_now
    end;
begin
    return (
        with sentences (metres, place, words) as (
            values
            (p_length_m, 1, p_departure),
            -- Skip the advance notice on a short step, because its maneuver was already announced together with the
            -- previous one.
            (p_length_m, 3, case when v_has_pause then
                format(p_words ->> 'ahead', core.distance_words(p_words, p_units, p_length_m), p_ahead) end),
            (v_reminder_m, 3, case when v_has_reminder then
                format(p_words ->> 'ahead', core.distance_words(p_words, p_units, v_reminder_m), p_ahead) end),
            (v_last_m, 4, case when p_then is null then v_last else format(p_words ->> 'then', v_last, p_then) end)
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
                format(p_words ->> 'isolated', core.distance_words(p_words, p_units, w.isolated_m))
            from jsonb_to_recordset(p_warnings) as w (from_m numeric, isolated_m float8)
            cross join lateral (select core.rounded(p_ends_m, 0.1) - w.from_m) as k (metres)
            where k.metres > 0 and k.metres <= p_length_m
        )

        select json_agg(json_build_object(
            'distanceAlongGeometry', a.metres, 'announcement', a.words, 'ssmlAnnouncement', xmlelement(name speak, a.words)::text
        ) order by a.metres desc)
        from (
            select s.metres, string_agg(core.capitalised(s.words) || (p_words ->> 'full stop'), ' ' order by s.place) as words
            from sentences as s
            where s.words is not null
            group by s.metres
        ) as a
    );
end
$$;

comment on function core.voice_instructions(jsonb, text, numeric, float8, jsonb, text, text, text, text) is
'Builds OSRM''s voiceInstructions for a step that is p_length_m metres long and ends p_ends_m metres along the route. p_warnings are the isolated stretches of the whole route. The four text arguments are clauses from core.maneuver_words. p_departure is given for the first step only. p_ahead announces the maneuver at the end of the step in advance, and p_now announces it on arrival. p_then describes the following maneuver, if that comes immediately afterwards.';
revoke all on function core.voice_instructions(jsonb, text, numeric, float8, jsonb, text, text, text, text) from public;
grant execute on function core.voice_instructions(jsonb, text, numeric, float8, jsonb, text, text, text, text) to saferoute_api;
